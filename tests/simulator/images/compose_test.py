"""The translation of Compose files, and the order in which their services start."""
import json
import random
import unittest

from support import HERE, ImageTest, file, with_shell

IDLE = "exec sleep 100000"


def ports(*numbers):
    return [{"target": number, "published": str(number), "protocol": "tcp"} for number in numbers]


def bind(source, target, **fields):
    return {"type": "bind", "source": str(source), "target": target, **fields}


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

    def test_all_services_of_an_image_get_requests(self):
        services = {f"node-{letter}": {"image": "db", "ports": ports(5001 + i)} for i, letter in enumerate("abc")}
        self.assertEqual(self.grouping(services), {"node": ["node-a", "node-b", "node-c"]})
        self.assertEqual(self.translated(services)["addresses"], "{node.addresses}")
        services = {"leader": {"image": "db", "ports": ports(80)}, "follower": {"image": "db", "ports": ports(81), "scale": 2},
                    "board": {"image": "board", "ports": ports(3000), "scale": 2}}
        self.assertEqual(self.translated(services)["addresses"], "{leader.addresses},{follower.addresses}")

    def test_driver_options_make_a_volume_a_tmpfs_or_a_bind_mount(self):
        volumes = {"fast": {"driver_opts": {"type": "tmpfs"}}, "local": {"driver_opts": {"o": "bind", "device": str(self.folder / "data")}}}
        services = {"db": {"image": "db", "volumes": [{"type": "volume", "source": name, "target": "/" + name} for name in volumes]}}
        self.assertEqual(self.translated(services, volumes=volumes)["roles"]["db"]["containers"][0]["mounts"],
                         [{"target": "/fast", "type": "tmpfs"}, {"source": "data", "target": "/local"}])
        self.assertIn("of the type nfs", self.translated(services, status=2, volumes={"fast": {"driver_opts": {"type": "nfs"}}}))

    def test_a_service_without_ports_does_not_stop_the_wait_for_the_others(self):
        roles = self.translated({"db1": {"image": "db", "ports": ports(80)}, "db2": {"image": "db"}, "job": {"image": "job"}})["roles"]
        self.assertEqual([role.get("port") for role in roles.values()], [None, "none"])

    def test_a_volume_cannot_be_mounted_twice(self):
        twice = [{"type": "volume", "source": "data", "target": target} for target in ("/one", "/other")]
        self.assertIn("mounts the volume data twice", self.translated({"db": {"image": "db", "volumes": twice}}, status=2))

    def test_rejections_name_the_service_the_field_and_a_way_forward(self):
        for field, value in (("privileged", True), ("network_mode", "host"), ("devices", [{"source": "/dev/fuse"}]), ("volumes_from", ["x"]),
                             ("volumes", [{"type": "bind", "source": "/mock/engine.sock", "target": "/engine.sock"}]),
                             ("volumes", [{"type": "volume", "source": "data", "target": "/data"}]), ("configs", [{"source": "inline"}]),
                             ("post_start", [{"command": ["join"]}]), ("pre_stop", [{"command": ["leave"]}]), ("field_of_the_future", 1)):
            services = {"db": {"image": "db", "scale": 2, field: value}, "web": {"image": "web"}}
            said = self.translated(services, status=2, configs={"inline": {"content": "x"}})
            self.assertRegex(said, f"compose.json: services.db.{field} is not supported, because .* --without db")
            self.translated(services, "--without", "db")
        waiting = {"db": {"image": "db"}, "web": {"image": "web", "depends_on": {"db": {"condition": "service_healthy"}}}}
        self.assertIn('db has no "healthcheck"', self.translated(waiting, status=2))

    def test_the_size_of_a_tmpfs_gets_a_warning(self):
        volumes = {"fast": {"driver_opts": {"type": "tmpfs", "o": "size=64k"}}}
        services = {"a": {"image": "a", "tmpfs": ["/run:size=64k"]}, "b": {"image": "b", "volumes": [{"type": "tmpfs", "target": "/run", "tmpfs": {"size": "1"}}]},
                    "c": {"image": "c", "volumes": [{"type": "volume", "source": "fast", "target": "/run"}]}}
        self.assertEqual(self.translated(services, volumes=volumes)["warnings"], ["Clio ignores tmpfs.size of a, b and c"])

    def test_no_top_level_element_is_dropped_in_silence(self):
        services = {"a": {"image": "a"}}
        self.assertEqual(self.translated(services, jobs={"migrate": {"triggers": {"manual": True}}})["warnings"], ["Clio does not run the job migrate"])
        self.assertIn("jobs.sync is not supported", self.translated(services, status=2, jobs={"sync": {"triggers": {"schedule": [{"cron": "* * * * *"}]}}}))
        self.assertIn("later is not supported", self.translated(services, status=2, later={"a": 1}))

    def test_only_the_address_host_gateway_stands_for_the_machine(self):
        file = self.translated({"a": {"image": "a", "extra_hosts": ["my-host-gateway=host-gateway"]}})
        self.assertEqual(file["roles"]["a"]["containers"][0]["extra_hosts"], ["my-host-gateway=172.17.0.1"])

    def test_resource_limits_get_a_warning(self):
        (self.mock / "warnings").write_text('time="now" level=warning msg="The \\"TAG\\" variable is not set."\n')
        services = {"a": {"image": "a", "mem_limit": "1", "tmpfs": ["/run"], "labels": {"a": "b"}, "tty": False,
                          "deploy": {"resources": {"limits": {"cpus": 1}}, "placement": {}}},
                    "b": {"image": "b", "mem_limit": "2"}}
        beginnings = ['Compose says: The "TAG" variable', "Clio ignores deploy.resources of a", "Clio ignores mem_limit of a and b"]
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


class RunningTest(ComposeTest):
    TOOLS = ("sleep", "getent", "hostname", "date", "cat")

    def setUp(self):
        super().setUp()
        self.layer = with_shell(*self.TOOLS)
        self.add_to_engine("tools", [self.layer])

    def start(self, services, *options, status=0, **model):
        self.write(services, **model)
        return self.record(status, "--compose", "compose.json", *options)

    def run_for(self, duration, services, faults="pause", **rest):
        return self.start(services, "--faults", faults + ",down_max=1", "--duration", duration, "--think", duration, **rest)


class Starting(RunningTest):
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

    def test_the_image_provides_defaults_as_under_docker(self):
        self.add_to_engine("tools", [self.layer], {"Entrypoint": ["false"], "Cmd": ["sh", "-c", "echo ${A-unset} $B; " + IDLE], "Env": ["A=1", "B=2"]})
        self.start({"db": {"image": "tools", "entrypoint": [], "environment": {"A": None}}})
        self.assertEqual(self.log_of("db"), "unset 2\n")

    def test_an_optional_dependency_may_stay_unhealthy(self):
        services = {"db": script(IDLE, healthcheck={"test": ["CMD-SHELL", "exit 1"]}),
                    "web": script("echo up; " + IDLE, depends_on={"db": {"condition": "service_healthy", "required": False}})}
        self.assertIn("although the health check of db", self.start(services, "--liveness", "5s"))
        self.assertEqual(self.log_of("web"), "up\n")

    def test_an_interactive_service_waits_for_input(self):
        self.start({"db": script(IDLE), "shell": script("echo waits; cat; exit 1", stdin_open=True)})
        self.assertEqual(self.log_of("shell"), "waits\n")

    def test_the_client_program_may_come_from_the_image(self):
        program = '#!/bin/sh\ntest "$TOKEN" = given && echo "$1" | exec store-connect "$2"\n'
        layer = [file("usr/bin/kv", self.compile("examples/kv.c"), 0o755), file("usr/bin/only-in-image", program, 0o755),
                 file("usr/bin/store-connect", '#!/usr/bin/bash\nexec 3<>/dev/tcp/${1/://}; cat >&3; read -r line <&3; echo "$line"\n', 0o755)]
        self.add_to_engine("tools", [with_shell("bash", "cat"), layer], {"Env": ["DATA=/data", "SYNC=yes"]})
        self.write({"db": {"image": "tools", "command": ["kv"], "ports": ports(7000), "environment": {"TOKEN": "given"}}})
        said = self.clio(0, "try", "--compose", "compose.json", "--api", "command", "--write", "only-in-image 'put {key} {value}' {address}",
                         "--read", "only-in-image 'get {key}' {address}", "--faults", "crash", "--seeds", "1")
        self.assertIn("passed", said)

    def test_a_missing_image_names_the_commands_of_compose(self):
        said = self.start({"db": {"build": {"context": "."}}}, status=2)
        self.assertIn("has the image shop-db", said)
        self.assertIn("docker compose -f compose.json build", said)


class Mounts(RunningTest):
    TOOLS = ("sleep", "cat", "ls", "mkdir", "rm", "mv", "chmod", "touch")

    def test_a_tmpfs_hides_the_image_and_is_emptied_at_each_start(self):
        self.add_to_engine("tools", [self.layer, [file("run/of-image")]])
        (self.folder / "secret").write_text("hidden\n")
        text = "ls /run; cat /run/secrets/key; : >/var/run/lock; echo x >>/run/kept/lives; cat /run/kept/lives; " + IDLE
        services = {"db": script(text, tmpfs=["/var/run:size=1m"], secrets=[{"source": "key"}], volumes=[{"type": "volume", "target": "/var/run/kept"}])}
        for faults, second_life in (("crash", "x\nx\n"), ("replace", "x\n")):
            self.run_for("20s", services, faults, secrets={"key": {"file": str(self.folder / "secret")}})
            self.assertEqual(self.log_of("db").split("kept\nsecrets\nhidden\n")[:3], ["", "x\n", second_life])

    def test_read_only_mounts_reject_every_change(self):
        (self.folder / "data").mkdir()
        (self.folder / "data/old").write_text("old\n")
        changes = "'touch /data/new' 'touch /data/old' 'rm /data/old' 'mkdir /data/new' 'mv /data/old /data/new' 'chmod 600 /data/old' 'touch /conf'"
        text = f"for change in {changes}; do $change || true; done; test ! -w /data; mkdir -p /data; cat /data/old; : >/data/own/new; {IDLE}"
        volumes = [bind(self.folder / "data", "/data", read_only=True), {"type": "volume", "target": "/data/own"}]
        self.start({"db": script(text, volumes=volumes, configs=[{"source": "conf"}])}, configs={"conf": {"file": str(self.folder / "data/old")}})
        self.assertRegex(self.log_of("db"), r"\A(.*Read-only file system\n){7}old\n\Z")

    def test_a_read_only_service_can_write_to_the_volumes_of_its_image(self):
        self.add_to_engine("tools", [self.layer, [file("seeded/file", "seed\n")]], {"Volumes": {"/new/volume/": {}, "/seeded": {}}})
        self.start({"db": script("touch /etc/new || true; touch /new/volume/a /seeded/b /dev/shm/c; cat /seeded/file; " + IDLE, read_only=True)})
        self.assertRegex(self.log_of("db"), r"\A.*/etc/new.*Read-only file system\nseed\n\Z")

    def test_nodes_cannot_exchange_files_through_a_bind_mount(self):
        (self.folder / "data").mkdir()
        (self.folder / "data/old").write_text("old\n")

        def services(first, second):
            return {"a": script(f"{first}; {IDLE}", volumes=[bind(self.folder / "data", "/data")]),
                    "b": script(f"sleep 0.1; {second}; {IDLE}", volumes=[bind(self.folder / "data", "/other")])}

        for first, second in ((": >/data/new", "cat /other/new"), (": >/data/new", "test -e /other/new"), ("rm /data/old", "cat /other/old"),
                              ("mkdir /data/sub; : >/data/sub/new", "cat /other/sub/new"), (": >/data/new", "cat /other/*")):
            self.assertRegex(self.start(services(first, second), status=2), "b reads /other/.*, which a writes through a shared bind mount")
        self.assertRegex(self.start(services("exec 3</data/old", "echo >>/other/old"), status=2), "a reads .*old, which b writes")
        logging = "mkdir -p {0}/logs; test -e {0}/logs/all || true; echo up >>{0}/logs/all; : >{0}/$HOSTNAME; cat {0}/$HOSTNAME {0}/old"
        self.start(services(logging.format("/data"), logging.format("/other")))

    def test_only_a_real_read_of_a_shared_log_is_an_exchange(self):
        (self.folder / "data").mkdir()

        def services(target, then):
            code = f"import mmap, os, time; f = open('{target}/all', 'a+'); print('up', file=f, flush=True); time.sleep(0.1); {then}; time.sleep(999)"
            volumes = [bind(self.folder / "data", target), {**bind("/usr", "/usr"), "read_only": True}]
            return {"a": {"image": "tools", "command": ["/usr/bin/python3", "-Sc", code], "volumes": volumes, "scale": 2}}

        self.start(services("/shared", "pass"))
        for read in ("f.read()", "os.pread(f.fileno(), 1, 0)", "mmap.mmap(f.fileno(), 0, mmap.MAP_PRIVATE)"):
            self.assertRegex(self.start(services("/data/log", read), status=2), "reads /data/log/all, which .* writes through a shared bind mount")
            (self.folder / "run.jsonl.rec").unlink()


class Network(RunningTest):
    TOOLS = ("sleep", "getent", "hostname", "bash", "cat")

    def connect(self, *addresses, protocol="tcp"):
        return "".join(f"bash -c ': </dev/{protocol}/{address}/80' 2>&1 | cat; " for address in addresses)

    def test_fixed_addresses_and_extra_hosts(self):
        services = {"a": script(IDLE, networks={"net": {"ipv4_address": "10.0.0.2"}}),
                    "b": script(f"getent hosts a b peer; {self.connect('10.0.0.2', '10.0.0.1')} {IDLE}", networks={"net": None},
                                extra_hosts=["peer=10.0.0.2"])}
        self.start(services)
        self.assertRegex(self.log_of("b"), r"(?s)\A10.0.0.2 +a .*\n10.1.0.2 +b .*\n10.0.0.2 +peer\n.*refused.*unreachable")

    def test_services_reach_each_other_only_in_a_shared_network(self):
        services = {"a": script(IDLE, networks={"back": {"ipv4_address": "10.5.0.2"}, "front": {"ipv4_address": "10.6.0.2"}}),
                    "b": script(IDLE, networks={"back": {"ipv4_address": "10.5.0.3"}}),
                    "c": script(f"getent hosts a b || true; {self.connect('10.5.0.3')} {IDLE}", networks={"front": {"ipv4_address": "10.6.0.3"}})}
        self.assertIn("which is in another network", self.start(services))
        self.assertRegex(self.log_of("c"), r"\A10.6.0.2 +a .*\n.*unreachable")

    def test_using_an_extra_host_that_is_no_node_stops_the_test(self):
        self.start({"a": script(IDLE, extra_hosts={"machine": "10.0.9.9"})})
        said = self.start({"a": script(self.connect("machine") + IDLE, extra_hosts={"machine": "10.0.9.9"})}, status=2)
        self.assertIn("a tries to reach machine (10.0.9.9:80)", said)


class Stopping(RunningTest):
    def test_the_stop_signal_of_the_service_or_the_image_is_sent(self):
        self.add_to_engine("tools", [self.layer], {"StopSignal": "SIGUSR1"})
        text = "for name in TERM USR1 USR2; do trap \"echo $name; exit 0\" $name; done; read -r line"
        for fields, name in (({}, "USR1"), ({"stop_signal": "usr2"}, "USR2"), ({"stop_signal": "15"}, "TERM")):
            self.run_for("30s", {"db": script(text, stdin_open=True, **fields)}, "restart")
            self.assertEqual(set(self.log_of("db").split()), {name})
        self.run_for("30s", {"db": script(IDLE, stop_signal="SIGINT")}, "restart")
        self.assertIn("set stop_signal", self.start({"db": script(IDLE, stop_signal="SIGNONE")}, status=2))

    def test_the_grace_period(self):
        self.run_for("30s", {"db": script("trap '' TERM; " + IDLE, stop_grace_period="1.5s")}, "restart")
        self.assertIn("had not ended 1500 ms after SIGTERM", (self.folder / "run/logs/db-server.log").read_text())

    def test_a_policy_restarts_after_status_0_but_excuses_no_failure(self):
        def services(status, policy):
            return {"db": script(f"echo up; sleep 3; {status}", scale=2, restart=policy)}

        self.run_for("10s", services("exit 0", "always"))
        self.assertGreater(self.log_of("db-1").count("up"), 2)
        for status, policy in (("exit 0", "no"), ("exit 0", "on-failure"), ("exit 1", "always")):
            self.assertIn("exited with status " + status[-1], self.run_for("10s", services(status, policy), status=1))
        self.assertIn("killed by signal 11", self.start({"db": script("kill -SEGV $$", restart="always")}, status=2))

    def test_a_job_is_repeated_only_if_it_has_a_policy(self):
        for policy, is_repeated in (("no", False), ("unless-stopped", True)):
            self.run_for("10s", {"db": script(IDLE), "job": script("echo done", restart=policy)})
            self.assertEqual(self.log_of("job").count("done") > 1, is_repeated)


if __name__ == "__main__":
    unittest.main()
