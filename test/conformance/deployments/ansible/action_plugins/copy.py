"""Replaces the last step of Ansible's `template` action, which would start two Python processes to move each file."""
import os
import shutil

from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        destination = self._task.args["dest"]
        os.makedirs(os.path.dirname(destination), exist_ok=True)
        shutil.copyfile(self._task.args["src"], destination)
        return {"changed": True}
