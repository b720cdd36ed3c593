"""A gate saves no value that Compose took from .env, an env_file or the environment."""
import json
import unittest

from support import ImageTest, with_shell

# It acknowledges every write, and finds no key.
CLIENT = r"""sed -u '/"write"/s/.*"id": *\([0-9]*\).*/{"id": \1, "status": "ok"}/; t; s/.*"id": *\([0-9]*\).*/{"id": \1, "status": "ok", "value": null}/'"""
# The mock of `docker compose config` is given this text, and prints MODEL instead.
COMPOSE_FILE = """services:
  db:
    image: tools
    command: [sh, -c, 'echo "$$0 $${DSN%@*} $$COOKIE $$MODE $$1"; exec sleep 100000', "${FROM_SHELL}", "${JOINED}"]
    environment:
      DSN: "user/${IN_DSN}@tcp(db)"
      MODE: ordinary
      PIN: ${PIN}
    env_file: db.env
"""
SERVICE = {"image": "tools", "command": ["sh", "-c", 'echo "$$0 $${DSN%@*} $$COOKIE $$MODE $$1"; exec sleep 100000', "shell-secret", "x7zCrossing77"],
           "environment": {"DSN": "user/dsn secret@tcp(db)", "MODE": "ordinary", "PIN": "x7z", "COOKIE": "file-secret"}}


class Variables(ImageTest):
    def test_no_value_is_saved(self):
        self.add_to_engine("tools", [with_shell("sleep")])
        (self.folder / "compose.yaml").write_text(COMPOSE_FILE)
        (self.folder / ".env").write_text("# comment\r\nexport IN_DSN='dsn secret' # quoted\r\nPIN=x7z\r\nJOINED=${PIN}Crossing${NONE:-77}\r\n")
        (self.folder / "db.env").write_text("COOKIE=file-secret\n")
        (self.mock / "model").write_text(json.dumps({"name": "shop", "services": {"db": SERVICE}}))
        (self.mock / "docker").write_text((self.mock / "docker").read_text().replace('cat "$3"', 'cat "$here/model"'))
        self.environment["FROM_SHELL"] = "shell-secret"
        subject = {"name": "db", "compose": "compose.yaml", "client": CLIENT, "keeps": ["linearizable"], "settings": {"ops": 20, "clients": 1}}
        (self.folder / "gate.json").write_text(json.dumps({"clio_gate": 1, "seeds": {"count": 1}, "subjects": [subject]}))

        said = self.clio(1, "gate", "gate.json")
        files = {path: path.read_text(errors="replace") for path in (self.folder / "clio-gate").rglob("*") if path.is_file()}
        for secret in "shell-secret", "dsn secret", "file-secret", "x7z", "Crossing":
            self.assertEqual([path for path, text in {**files, "output": said}.items() if secret in text], [], secret)
        run = next(self.folder.glob("clio-gate/latest/runs/*/seed-1"))
        self.assertIn("*** user/*** *** ordinary", (run / "logs/db-server.log").read_text())
        self.assertIn('/environment/MODE":"ordinary"', (self.folder / "clio-gate/latest/result.json").read_text())
        self.assertIn("The replay has the same bytes", self.clio(1, "replay", str(run)))


if __name__ == "__main__":
    unittest.main()
