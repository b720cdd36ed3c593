"""What programs see in an image, and that they cannot change anything else."""
import io
import json
import os
import shutil
import stat
import subprocess
import tarfile
import unittest

from support import ImageTest, directory, file, link, programs, tar_of, tree_of, with_shell

# Linux checks the causes of an error in another order than Clio if a call has two paths, or creates a file whose path ends with a slash.
CALLS_WITH_SEVERAL_CAUSES = {"4", "5", "6", "9", "13"}


def comparable(output):
    lines = [line.rpartition(": ") for line in output.splitlines()]
    return [(call, "error" if call.split()[0] in CALLS_WITH_SEVERAL_CAUSES and result.startswith("E") else result) for call, _, result in lines]


class Paths(ImageTest):
    def setUp(self):
        super().setUp()
        self.environment["CLIO_NO_LANDLOCK"] = "1"  # it would hide a mistake in the translation
        self.outside = self.folder / "outside"
        (self.outside / "pa/pb").mkdir(parents=True)
        (self.outside / "pb").write_text("of the machine")

    def in_chroot(self, layer, arguments):
        root = self.folder / "chroot"
        shutil.rmtree(root, ignore_errors=True)
        with tarfile.open(fileobj=io.BytesIO(tar_of(layer))) as archive:
            archive.extractall(root, **({"filter": "fully_trusted"} if hasattr(tarfile, "fully_trusted_filter") else {}))
        unshare = ["unshare", "--mount", *([] if os.geteuid() == 0 else ["--map-root-user"])]
        if subprocess.run([*unshare, "true"], capture_output=True).returncode != 0:
            self.skipTest("this machine allows no mount namespace")
        script = 'umask 022; mount --rbind /proc "$0/proc" && PATH=$PATH:/usr/sbin exec chroot "$0" "$@"'
        return subprocess.run([*unshare, "sh", "-c", script, root, *arguments], capture_output=True, text=True, check=True).stdout

    def test_random_calls_have_the_results_of_a_chroot(self):
        layer = [file("random", self.compile("paths.cpp", "-std=c++23", "-static", compiler="c++"), 0o755), directory("proc"),
                 directory("pa"), directory("pa/pa"), directory("pa/pa/pb"), file("pa/pa/pb/pa", "deep"), file("pa/pb", "in the image"),
                 link("pa/pc", "../pb"), link("pa/pd", "/pa/pa"), link("pa/pe", "../../../.."), directory("pb"), file("pb/pa", "other"),
                 link("pb/pb", str(self.outside)), link("pb/pc", "pc"), link("pb/pd", str(self.outside / "pb")), link("pc", "pa/pd/pb")]
        self.add_to_engine("job", [layer])
        before, cached = tree_of(self.outside), None
        first = int(os.environ.get("CLIO_FIRST_SEED", "1"))
        for seed in range(first, first + int(os.environ.get("CLIO_COUNT", "20"))):
            arguments = ["/random", str(seed), "1500", str(self.outside)]
            simulated, real = comparable(self.run_job({"command": arguments})), comparable(self.in_chroot(layer, arguments))
            self.assertEqual(len(simulated), 1500)
            for number, (one, other) in enumerate(zip(simulated, real)):
                self.assertEqual(one, other, f"seed {seed}, after {real[max(number - 20, 0):number]}")
            root = next(self.folder.glob("cache/images/*/root"))
            cached = cached or tree_of(root)
            self.assertEqual(tree_of(root), cached)
            self.assertEqual(tree_of(self.outside), before)
        self.assertEqual(cached["pa/pb"][0], b"in the image")

    def test_an_entrypoint_changes_neither_a_mounted_directory_nor_the_image(self):
        self.add_to_engine("job", [with_shell("chown", "chmod", "rm", "cat", "ls", "touch", "ln", "mv", "mkdir")])
        before = tree_of(self.outside)
        script = f"""cat /data/pb; echo
            chown -R store /data; chmod -R 700 /data; touch /data/pb; echo changed > /data/pb; cat /data/pb
            ls /data/kept; rm -rf /data/* {self.outside}; ls /data
            for change in 'chmod 600' 'rm' 'mv /tmp' 'ln /etc/passwd'; do $change /dev/null 2>/dev/null || echo refused; done
            mkdir -p {self.outside}/new; rm -rf /usr /etc/passwd"""
        mounts = [{"target": "/data/kept"}, {"source": "outside", "target": "/data"}]
        for _ in range(2):
            self.assertEqual(self.run_script(script, mounts=mounts), "of the machine\nchanged\n" + "refused\n" * 4)
        self.assertEqual(tree_of(self.outside), before)

    def test_a_volume_inside_a_mount_shows_the_image(self):
        self.add_to_engine("job", [[*with_shell("cat"), file("app/pa/module", "installed\n")]])
        mounts = [{"source": "outside", "target": "/app"}, {"target": "/app/pa/"}, {"source": "missing", "target": "/var/run/new"}]
        self.assertEqual(self.run_script("cat /app/pa/module /app/pb; cd /run/new", mounts=mounts), "installed\nof the machine\n")

    def test_a_reader_never_misses_a_write_and_nodes_share_no_lock(self):
        self.add_to_engine("job", [[*with_shell("cat", "flock", "touch"), file("data/empty"), file("data/full", "old\n")]])
        self.assertEqual(self.run_script("exec 3</data/empty; flock 3; echo new >>/data/empty; cat <&3"), "new\n")
        self.assertEqual(self.run_script("cat /data/full; echo new >>/data/full; exec 3</data/full; flock 3"), "old\n")
        for script, message in (("echo new >>/data/full", "writes /data/full while it is open"), ("echo new >>/proc/self/fd/3", "writes /data/full"),
                                ("flock 3", "locks /data/full")):
            self.assertIn(message, self.run_job({"command": ["sh", "-c", "exec 3</data/full; " + script]}, status=2))
            self.run_script("touch /data/full; exec 3</data/full; " + script)

    def test_shared_memory_is_another_device_and_sockets_in_mounts_are_hidden(self):
        self.add_to_engine("job", [[*with_shell("cat", "mv", "ls"), directory("seed"), file("seed/one", "old\n")]])
        os.mknod(self.outside / "stale.sock", stat.S_IFSOCK | 0o600)
        script = "mv /seed /dev/shm/seed; echo new >>/dev/shm/seed/one; cat /dev/shm/seed/one; ls /data"
        mounts = [{"source": "outside", "target": "/data"}, {"target": "/dev/shm"}]
        self.assertEqual(self.run_script(script, mounts=mounts), "old\nnew\npa\npb\n")

    def test_a_restart_empties_shared_memory_and_a_fault_reaches_the_folder(self):
        self.add_to_engine("job", [with_shell("ls", "sleep")])
        server = "ls /dev/shm; echo started; : >/dev/shm/kept; exec sleep 100000"
        for image, faults in (({"image": "job"}, "crash"), ({}, "crash,disk,kills=0")):
            (self.folder / "servers.json").write_text(json.dumps({"roles": {"db": {**image, "port": "none", "processes": [{"command": server}]}}}))
            self.record(0, "--server-file", "servers.json", "--faults", faults + ",down_max=1", "--duration", "20s", "--think", "20s")
            self.assertRegex(self.log_of("db-0"), r"\A(started\n){2,}\Z")
        server = ": >{folder}/state; while test -e {folder}/state; do sleep 1; done; echo wiped; exec sleep 100000"
        role = {"image": "job", "port": "none", "processes": [{"command": server}]}
        (self.folder / "servers.json").write_text(json.dumps({"faults": {"wipe": "rm -f {folder}/state"}, "roles": {"db": role}}))
        self.record(0, "--server-file", "servers.json", "--faults", "wipe,command_every=1s,down_max=1", "--duration", "20s", "--think", "20s")
        self.assertEqual(self.log_of("db-0"), "wiped\n")


class Programs(ImageTest):
    def test_users(self):
        self.add_to_engine("job", [with_shell("id", "setpriv", "gosu", "stat", "chmod", "grep")], {"User": "store"})
        self.assertEqual(self.run_script("id; echo $HOME"), "uid=999(store) gid=998(store) groups=998(store),50(extra)\n/data\n")
        self.assertEqual(self.run_script("id -u; id -G; echo $HOME", user="7:extra"), "7\n50\n/\n")
        self.assertIn("not permitted", self.run_script("gosu root id || true"))
        script = """gosu store stat -c %u /data; setpriv -d | grep -c 'bounding set:.*setuid'
            setpriv --reuid store --regid store --clear-groups --nnp --inh-caps=-all --ambient-caps=-all --bounding-set=-all id -un
            : > /file; chmod 040 /file; echo written > /file; stat -c %a /file"""
        self.assertEqual(self.run_script(script, user="root"), "999\n1\nstore\n640\n")
        self.assertIn('no entry for "nobody" in /etc/passwd', self.run_job({"command": ["id"], "user": "nobody"}, status=2))

    def test_programs_see_the_image_as_their_machine(self):
        scripts = [file("usr/bin/inner", '#!/bin/sh -e\necho "$0" "$@"', 0o755), file("outer", "#!/usr/bin/inner one two\n", 0o755)]
        layer = [*with_shell("cat", "cp", "readlink", "env", "grep", "tini"), link("usr/bin/alias", "cat"), *scripts]
        config = {"Entrypoint": ["tini", "-s", "--"], "Cmd": ["env"], "Env": ["A=1", "B=1"], "WorkingDir": "/new/folder"}
        self.add_to_engine("job", [layer], config)
        self.environment["LANG"] = "of the machine"
        variables = self.run_job({"environment": {"B": "{id}"}}).splitlines()
        self.assertLessEqual({"A=1", "B=0", "HOSTNAME=job-0"}, set(variables))
        self.assertNotIn("LANG=of the machine", variables)
        self.assertEqual(self.run_job({"entrypoint": ["/outer"]}), "/usr/bin/inner one two /outer\n")
        script = """pwd -P; /outer three; readlink /proc/self/exe; alias=/bin/alias; $alias /proc/self/comm
            cp /bin/readlink copy; ./copy /proc/self/exe; grep -c -e cache -e clio /proc/self/maps || true"""
        self.assertEqual(self.run_script(script).splitlines(),
                         ["/new/folder", "/usr/bin/inner one two /outer three", "/usr/bin/readlink", "alias", "/new/folder/copy", "0"])

    def test_the_machine_supplies_no_loader_and_no_interpreter(self):
        self.add_to_engine("job", [[programs("cat")[0], file("script", "#!/bin/sh\n", 0o755), file("text", "echo\n", 0o755)]])
        self.assertRegex(self.run_job({"command": ["cat"]}, status=2), r"cannot execute cat in the image job: /lib.*ld-.*: No such file")
        self.assertIn("/bin/sh: No such file", self.run_job({"command": ["/script"]}, status=2))
        self.assertIn("Exec format error", self.run_job({"command": ["/text"]}, status=2))
        self.assertIn("has no default command", self.run_job({}, status=2))

    def test_the_search_for_a_command_skips_files_that_are_not_executable(self):
        self.add_to_engine("job", [[*with_shell(), file("usr/local/bin/sh", "text")]])
        self.assertEqual(self.run_script("echo runs"), "runs\n")

    def test_a_role_with_processes_runs_them_in_its_image(self):
        self.add_to_engine("job", [with_shell("cat", "sleep")])
        process = {"command": "cat {folder}/conf /made; exec sleep 100000", "files": {"conf": "node {id}\n"}}
        role = {"image": "job", "nodes": 2, "port": "none", "setup": "echo set up > /made", "processes": [process]}
        (self.folder / "servers.json").write_text(json.dumps({"roles": {"db": role}}))
        self.record(0, "--server-file", "servers.json")
        self.assertEqual(self.log_of("db-1"), "node 1\nset up\n")
        self.assertIn("images run only in the simulator", self.record(2, "--server-file", "servers.json", "--runtime", "tcp"))


if __name__ == "__main__":
    unittest.main()
