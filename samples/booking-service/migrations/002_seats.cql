CREATE TABLE IF NOT EXISTS booking.seats (
  train text,
  seat int,
  holder text,
  PRIMARY KEY (train, seat)
);
