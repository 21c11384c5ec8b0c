"""What ansible-core makes of inventories and templates: one answer for each line of a list of questions.

Reads JSON lines `{"folder": …, "inventory": …, "roles": […], "templates": […], "facts": {host: {name: value}}}` and
writes JSON lines `{host: {template: text or null}}`; null where Ansible fails, for an undefined variable for example.
The line `"plugins"` asks for the names of all filters and tests.
Nothing is connected to and no module runs. Wants `ansible-core` in the Python that runs it.
"""
import json
import os
import sys
import tempfile

own = tempfile.NamedTemporaryFile("w", suffix=".cfg")
own.write("[defaults]\n")
own.flush()
os.environ["ANSIBLE_CONFIG"] = own.name
os.environ["ANSIBLE_DEPRECATION_WARNINGS"] = "0"
os.environ["ANSIBLE_INVENTORY_UNPARSED_WARNING"] = "0"

from ansible import context
from ansible.inventory.manager import InventoryManager
from ansible.module_utils.common.collections import ImmutableDict
from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play import Play
from ansible.plugins.loader import filter_loader, init_plugin_loader, test_loader
from ansible.template import Templar, trust_as_template
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
import ansible.plugins.vars.host_group_vars as host_group_vars
from ansible.utils.display import Display
from jinja2.defaults import DEFAULT_FILTERS, DEFAULT_TESTS

Display.warning = lambda *_, **__: None
Display.deprecated = lambda *_, **__: None
Display.error_as_warning = lambda *_, **__: None
context.CLIARGS = ImmutableDict(connection="local", extra_vars=(), verbosity=0)
init_plugin_loader([])


def list_names(loader, builtins):
    return sorted({plugin.ansible_name.split(".")[-1] for plugin in loader.all()} | set(builtins))


def answer(question):
    if question == "plugins":
        return {"filters": list_names(filter_loader, DEFAULT_FILTERS), "tests": list_names(test_loader, DEFAULT_TESTS)}
    folder = question["folder"]
    # Ansible remembers files of variables by their paths for the whole run.
    for remembered in (host_group_vars.CANONICAL_PATHS, host_group_vars.FOUND, host_group_vars.NAK):
        remembered.clear()
    loader = DataLoader()
    loader.set_basedir(folder)
    inventory = InventoryManager(loader=loader, sources=[os.path.join(folder, question["inventory"])])
    variables = VariableManager(loader=loader, inventory=inventory)
    variables._hostvars = HostVars(inventory=inventory, variable_manager=variables, loader=loader)
    for host in inventory.get_hosts("all"):
        facts = question.get("facts", {}).get(host.name)
        if facts:
            variables.set_host_facts(host.name, facts)
    play = Play().load(
        {"hosts": "all", "gather_facts": False, "roles": question.get("roles", []), "tasks": []},
        variable_manager=variables,
        loader=loader,
    )
    answers = {}
    for host in inventory.get_hosts("all"):
        # The last role is the one whose template it is.
        task = play.roles[-1].get_task_blocks()[0].block[0] if play.roles else None
        known = variables.get_vars(play=play, host=host, task=task)
        # As every task sees it.
        known.setdefault("ansible_host", host.name)
        answers[host.name] = {name: rendered(loader, known, os.path.join(folder, name)) for name in question["templates"]}
    return answers


def rendered(loader, known, path):
    with open(path, encoding="utf-8", newline="") as file:
        template = trust_as_template(file.read())
    known = {**known, "ansible_managed": known.get("ansible_managed", "Ansible managed")}
    try:
        result = Templar(loader=loader, variables=known).template(template, escape_backslashes=False)
        return "" if result is None else str(result)
    except Exception as error:
        if os.environ.get("EXPLAIN"):
            print(f"{path}: {error}", file=sys.stderr)
        return None


for line in sys.stdin:
    try:
        print(json.dumps(answer(json.loads(line))), flush=True)
    except Exception as error:
        if os.environ.get("EXPLAIN"):
            raise
        print(json.dumps({"refused": str(error)}), flush=True)
