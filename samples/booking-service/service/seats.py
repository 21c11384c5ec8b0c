from cassandra import ConsistencyLevel
from cassandra.cluster import Cluster
from cassandra.policies import DCAwareRoundRobinPolicy

policy = DCAwareRoundRobinPolicy(local_dc="lyon")
session = Cluster(["cassandra.example.com"], load_balancing_policy=policy).connect("booking")
session.default_consistency_level = ConsistencyLevel.LOCAL_QUORUM


def list_seats(train):
    return session.execute("SELECT seat, holder, fare FROM seats WHERE train = %s", (train,))


def reserve(train, seat, holder):
    result = session.execute(
        "INSERT INTO seats (train, seat, holder) VALUES (%s, %s, %s) IF NOT EXISTS",
        (train, seat, holder),
    )
    return result.was_applied
