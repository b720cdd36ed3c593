"""The translation of Compose files, and the order in which their services start."""
import json
import random
import unittest

from support import HERE, ImageTest, with_shell

IDLE = "exec sleep 100000"


def ports(*numbers):
    return [{"target": number, "published": str(number), "protocol": "tcp"} for number in numbers]


def script(text, **fields):
    return {"image": "tools", "command": ["sh", "-ec", text.replace("$", "$$")], **fields}


class ComposeTest(ImageTest):
    def write(self, services, **model):
        (self.folder / "compose.json").write_text(json.dumps({"name": "shop", "services": services, **model}))


class Translation(ComposeTest):
    def translated(self, services, *options, status=0, **model):
        self.write(services, **model)
        said = self.clio(status, "try", "--compose", "compose.json", "--print-server-file", *options)
        return json.loads(said) if status == 0 else said

    def grouping(self, services, *options):
        return {name: [one["name"] for one in role["containers"]] for name, role in self.translated(services, *options)["roles"].items()}

    def test_grouping(self):
        built = {"build": {"context": "/src"}}
        services = {"Node_1": {**built, "ports": ports(8001)}, "Node_2": {**built, "ports": ports(8002)}, "client": built,
                    "master": {"image": "weed", "ports": ports(9333)}, "volume": {"image": "weed", "ports": ports(8080), "scale": 2},
                    "east": {"image": "example.org/redis:7"}, "west": {"image": "example.org/redis:7"}, "logs": {"image": "loki"}}
        self.assertEqual(self.grouping(services), {"node": ["Node_1", "Node_2"], "service-client": ["client"], "master": ["master"],
                                                   "volume": ["volume-1", "volume-2"], "redis": ["east", "west"], "logs": ["service-logs"]})
        chosen = self.grouping(services, "--role", "master=weed", "--role", "volume=weed", "--role", "east=alone", "--without", "logs")
        self.assertEqual((chosen["weed"], chosen["alone"], chosen["west"]), (["master", "volume-1", "volume-2"], ["east"], ["west"]))
        self.assertNotIn("logs", chosen)
        self.assertIn("expected one of Node_1", self.translated(services, "--without", "node1", status=2))

    def test_numbered_services_without_ports_are_grouped_by_name_and_must_not_exit(self):
        services = {name: {"image": "all"} for name in ("db1", "db2", "etcd1", "etcd2", "init")}
        self.assertEqual(self.grouping(services), {"db": ["db1", "db2"], "etcd": ["etcd1", "etcd2"], "init": ["init"]})
        self.assertEqual([role["containers"][0].get("exits") for role in self.translated(services)["roles"].values()], [None, None, "maybe"])

    def test_published_ports_are_the_addresses(self):
        services = {"db1": {"image": "db", "ports": ports(80, 81)}, "db2": {"image": "db", "expose": ["80"]}, "db3": {"image": "db", "ports": ports(80)},
                    "board": {"image": "board", "ports": ports(3000)}}
        self.assertEqual(self.translated(services)["addresses"], "{db.addresses[0]},{db.addresses[2]}")

    def test_a_service_without_ports_does_not_stop_the_wait_for_the_others(self):
        roles = self.translated({"db1": {"image": "db", "ports": ports(80)}, "db2": {"image": "db"}, "job": {"image": "job"}})["roles"]
        self.assertEqual([role.get("port") for role in roles.values()], [None, "none"])

    def test_a_volume_cannot_be_mounted_twice(self):
        twice = [{"type": "volume", "source": "data", "target": target} for target in ("/one", "/other")]
        self.assertIn("mounts the volume data twice", self.translated({"db": {"image": "db", "volumes": twice}}, status=2))

    def test_rejections_name_the_service_the_field_and_a_way_forward(self):
        for field, value in (("privileged", True), ("network_mode", "host"), ("devices", [{"source": "/dev/fuse"}]), ("volumes_from", ["x"]),
                             ("volumes", [{"type": "bind", "source": "/mock/engine.sock", "target": "/engine.sock"}]),
                             ("volumes", [{"type": "volume", "source": "data", "target": "/data"}]), ("configs", [{"source": "inline"}])):
            services = {"db": {"image": "db", "scale": 2, field: value}, "web": {"image": "web"}}
            said = self.translated(services, status=2, configs={"inline": {"content": "x"}})
            self.assertRegex(said, f"compose.json: services.db.{field} is not supported, because .* --without db")
            self.translated(services, "--without", "db")
        waiting = {"db": {"image": "db"}, "web": {"image": "web", "depends_on": {"db": {"condition": "service_healthy"}}}}
        self.assertIn('db has no "healthcheck"', self.translated(waiting, status=2))

    def test_everything_else_gets_a_warning(self):
        (self.mock / "warnings").write_text('time="now" level=warning msg="The \\"TAG\\" variable is not set."\n')
        shared = [{"type": "bind", "source": str(self.folder / "data"), "target": "/data"}]
        services = {"a": {"image": "a", "field_of_the_future": 1, "tmpfs": ["/run"], "labels": {"a": "b"}, "volumes": shared, "tty": False,
                          "networks": {"back": {"ipv4_address": "172.20.0.2"}}, "deploy": {"resources": {"limits": {"cpus": 1}}, "placement": {}}},
                    "b": {"image": "b", "field_of_the_future": 2, "volumes": shared}}
        beginnings = ['Compose says: The "TAG" variable', "Clio ignores deploy.resources of a", "Clio ignores field_of_the_future of a and b",
                      "Clio ignores networks.ipv4_address of a:", "Clio ignores tmpfs of a:", "a and b mount data, but each", "Clio merges"]
        warnings = self.translated(services)["warnings"]
        self.assertEqual([warning[:len(beginning)] for warning, beginning in zip(warnings, beginnings, strict=True)], beginnings)

    def test_damaged_models_get_a_translation_or_a_message(self):
        for seed in range(100):
            dice = random.Random(seed)
            model = json.loads((HERE / "examples/redis.json").read_text())
            parent, key = model, "services"
            while isinstance(parent[key], (dict, list)) and parent[key] and dice.random() < 0.85:
                parent = parent[key]
                key = dice.choice(list(parent) if isinstance(parent, dict) else range(len(parent)))
            parent[key] = dice.choice([None, -1, 1e99, "", "{x}", [], [[]], {}, {"a": None}, True])
            (self.folder / "compose.json").write_text(json.dumps(model))
            self.clio((0, 2), "try", "--compose", "compose.json", "--print-server-file")


class Starting(ComposeTest):
    def setUp(self):
        super().setUp()
        self.add_to_engine("tools", [with_shell("sleep", "getent", "hostname", "date", "cat")])

    def start(self, services, *options, status=0, **model):
        self.write(services, **model)
        return self.record(status, "--compose", "compose.json", *options)

    def test_names_resolve(self):
        names = "db_1 box own alias linked web shop-web-2"
        services = {"db_1": script("hostname; " + IDLE, container_name="box", hostname="own", networks={"default": {"aliases": ["alias"]}}),
                    "web": script(f"for name in {names}; do getent hosts $name | while read ip rest; do echo $ip; done; done; {IDLE}",
                                  scale=2, links=["db_1:linked"])}
        self.start(services)
        self.assertEqual(self.log_of("db_1"), "own\n")
        self.assertEqual(self.log_of("web-1").split(), ["10.0.0.1"] * 5 + ["10.0.0.2", "10.0.0.3", "10.0.0.3"])

    def test_text_stays_text(self):
        text = '{port} {data} {{.Name}} {{x}} ${id} $$ {} {"a":{b}} {1...4}'
        (self.folder / "secret").write_text("hidden\n")
        self.start({"db": script(f"echo '{text}'; echo \"$A\" ${{B-unset}}; cat /run/secrets/key; {IDLE}", secrets=[{"source": "key"}],
                                 environment={"A": text.replace("$", "$$"), "B": None})}, secrets={"key": {"file": str(self.folder / "secret")}})
        self.assertEqual(self.log_of("db"), f"{text}\n{text} unset\nhidden\n")

    def test_a_password_that_is_also_a_name_does_not_garble_the_output(self):
        services = {"postgres": script("echo hunter2x postgres; exit 1", environment={"A_PASSWORD": "postgres", "B_PASSWORD": "hunter2x"})}
        said = self.start(services, status=2)
        self.assertIn("server of postgres exited", said)
        self.assertNotIn("hunter2x", said)

    def test_services_wait_for_health_and_completion(self):
        now = "date +%s; "
        services = {"db": script(now + "sleep 3; : > /up; " + IDLE, healthcheck={"test": ["CMD-SHELL", "test -e /up"]}),
                    "schema": script(now + "sleep 2", depends_on={"db": {"condition": "service_healthy"}}),
                    "web": script(now + IDLE, depends_on={"schema": {"condition": "service_completed_successfully"}})}
        self.start(services)
        db, schema, web = (int(self.log_of(name)) for name in services)
        self.assertIn(schema - db, (3, 4))
        self.assertIn(web - schema, (2, 3))
        services["schema"]["command"] = ["sh", "-c", "echo no table; exit 3"]
        self.assertRegex(self.start(services, status=2), "(?s)server of schema exited with status 3.*no table")
        services["db"]["healthcheck"]["test"] = ["CMD", "sh", "-c", "echo not yet; exit 1"]
        self.assertRegex(self.start(services, "--liveness", "5s", status=2), "(?s)db is not healthy after 5000 ms.*not yet")

    def test_a_health_check_that_nobody_needs_only_warns(self):
        self.assertIn("health check of db could not be started", self.start({"db": script(IDLE, healthcheck={"test": ["CMD", "curl"]})}))

    def test_exits_during_the_start(self):
        self.assertNotIn("--once", self.start({"db": script(IDLE), "init": script("true")}))
        late = {"db": script(IDLE), "init": script("sleep 2")}
        self.assertIn("pass --once init", self.start(late, "--faults", "pause", "--duration", "5s"))
        self.assertNotIn("pass --once", self.start(late, "--once", "init"))
        self.assertIn("pass --once init", self.start({"db": script(IDLE), "init": script("true", expose=["80"])}, status=2))
        flaky = script("test -e /tried || { : > /tried; exit 1; }; : > /up; " + IDLE, healthcheck={"test": ["CMD-SHELL", "test -e /up"]})
        self.assertIn("exited with status 1", self.start({"db": flaky}, status=2))
        self.start({"db": {**flaky, "restart": "on-failure"}})

    def test_a_missing_image_names_the_commands_of_compose(self):
        said = self.start({"db": {"build": {"context": "."}}}, status=2)
        self.assertIn("has the image shop-db", said)
        self.assertIn("docker compose -f compose.json build", said)


if __name__ == "__main__":
    unittest.main()
