"""Reading images from archives and engines, and the cache."""
import concurrent.futures
import gzip
import json
import os
import random
import subprocess
import tarfile
import unittest

from support import ARCHITECTURE, CLIENT, CLIO, ImageTest, directory, docker_archive, entry, file, link, oci_archive, tar_of, tree_of, with_shell


class Layers(ImageTest):
    def listing(self, *layers):
        self.add_to_engine("job", [with_shell("find"), *layers])
        return self.run_script("find /a -mindepth 1 -printf '%P:%y '").split()

    def rejection(self, *layers):
        self.add_to_engine("job", layers)
        said = self.run_job({"command": ["sh"]}, status=2)
        self.assertEqual([path.suffix for path in self.folder.glob("cache/images/*") if path.suffix != ".lock"], [])
        return said

    def test_whiteouts_hide_only_lower_layers(self):
        lower = [file("a/b/c/bar"), file("a/d"), file("a/e")]
        self.assertEqual(self.listing(lower, [file("a/.wh.b"), file("a/.wh.d"), file("a/.wh.missing")]), ["e:f"])
        self.assertEqual(self.listing(lower, [file("a/d", "new"), file("a/.wh.d"), file("a/.wh.b")]), ["d:f", "e:f"])
        for upper in ([file("a/.wh..wh..opq"), file("a/b/c/foo")], [file("a/b/c/foo"), file("a/.wh..wh..opq")]):
            self.assertEqual(self.listing(lower, upper), ["b:d", "b/c:d", "b/c/foo:f"])

    def test_an_entry_replaces_anything_but_a_directory(self):
        lower = [file("a/b/c"), file("a/d"), link("a/e", "b"), directory("a/f", 0o500), file("a/f/g", mode=0)]
        upper = [file("./a/b"), directory("a/d/"), file("a/e"), directory("/a/f"), entry("a/h", tarfile.LNKTYPE, target="a/f/g"),
                 entry("a/device", tarfile.CHRTYPE), file("a/caf\u00e9")]
        self.assertEqual(self.listing(lower, upper), ["b:f", "caf\u00e9:f", "d:d", "e:f", "f:d", "f/g:f", "h:f"])

    def test_links_in_a_path_stay_inside_the_image(self):
        outside = self.folder / "outside"
        outside.mkdir()
        (outside / "kept").write_text("")
        before = tree_of(outside)
        layers = [link("a/in", "/a/real"), link("out", str(outside))], [file("a/in/new"), file("out/new"), file("out/.wh.kept")]
        self.assertEqual(self.listing(*layers), ["in:l", "real:d", "real/new:f"])
        self.assertEqual(tree_of(outside), before)

    def test_a_link_above_the_root_stays_at_the_root(self):
        self.assertEqual(self.listing([directory("a"), link("b/up", "../../../a")], [file("b/up/x")]), ["x:f"])

    def test_entries_that_lead_outside_are_rejected(self):
        for layer in ([file("../x")], [file("a/../../x")], [file(".wh...")],
                      [entry("x", tarfile.LNKTYPE, target="../config.json")]):
            self.assertIn("leads outside the image", self.rejection(layer))
        self.assertIn("cannot be unpacked", self.rejection([entry("x", tarfile.LNKTYPE, target="/etc/passwd")]))
        self.assertIn("cycle of symbolic links", self.rejection([link("a", "a"), file("a/x")]))

    def test_large_and_truncated_layers_are_rejected(self):
        header, _ = file("large")
        header.size = 17 << 30
        self.assertIn("more than 16 GiB", self.rejection(header.tobuf()))
        self.assertIn("runcated", self.rejection(tar_of([file("x", "x" * 5000)])[:2000]))

    def test_damaged_archives_get_a_message(self):
        layers = [[file("a/b", "c"), link("d", "a")], [file("d/.wh.b")]]
        for seed in range(int(os.environ.get("CLIO_COUNT", "60"))):
            dice = random.Random(seed)
            archive = bytearray(docker_archive("job", layers)[0] if seed % 2 else oci_archive("job", layers))
            for place in dice.sample([i for i, byte in enumerate(archive) if byte], dice.randint(1, 3)):
                archive[place] = dice.choice(b'0"[{}/.\0\xff')
            (self.folder / "job.tar").write_bytes(archive)
            self.environment["CLIO_CACHE"] = str(self.folder / f"cache{seed}")
            self.assertRegex(self.run_job({"command": ["sh"]}, "--images", "job.tar", status=2), "(?s)^clio: .*image")


class Sources(ImageTest):
    def test_both_layouts_and_all_spellings_of_a_name(self):
        layers = [with_shell(), [], [file("x")], []]
        archives = {"docker.tar": docker_archive("docker.io/library/job:latest", layers)[0], "oci.tar": oci_archive("localhost/job:latest", layers),
                    "docker.tar.gz": gzip.compress(docker_archive("job:latest", layers)[0], 1)}
        for name, archive in archives.items():
            (self.folder / name).write_bytes(archive)
            self.environment["CLIO_CACHE"] = str(self.folder / ("cache-" + name))
            self.assertEqual(self.run_job({"command": ["sh", "-c", "echo /x*"]}, "--images", name), "/x\n")
        self.assertFalse((self.mock / "calls").exists())

    def test_the_image_for_this_platform_is_chosen(self):
        foreign = [{"os": "windows", "architecture": ARCHITECTURE}, {"os": "linux", "architecture": "s390x"}]
        for is_nested in (True, False):
            (self.folder / "job.tar").write_bytes(oci_archive("job:latest", [with_shell()], foreign, is_nested))
            self.assertEqual(self.run_job({"command": ["sh", "-c", "echo runs"]}, "--images", "job.tar"), "runs\n")

    def test_a_name_may_have_a_digest(self):
        archive = oci_archive("job:1", [with_shell()])
        (self.folder / "job.tar").write_bytes(archive)
        with tarfile.open(self.folder / "job.tar") as opened:
            own = json.load(opened.extractfile("index.json"))["manifests"][0]["digest"]
        for name in ("job:1@sha256:" + "1" * 64, "job@" + own):
            self.assertEqual(self.run_job({"command": ["sh", "-c", "echo runs"]}, "--images", "job.tar", image=name), "runs\n")
        self.assertIn("contain only job:1.", self.run_job({}, "--images", "job.tar", image="job@sha256:" + "1" * 64, status=2))

    def test_a_missing_image_is_never_pulled(self):
        (self.folder / "other.tar").write_bytes(docker_archive("other:1", [[]])[0])
        said = self.run_job({}, "--images", "other.tar", image="redis:7", status=2)
        self.assertIn("the archives contain only other:1", said)
        self.assertIn("docker pull redis:7", said)
        self.assertEqual({call.split()[1] for call in (self.mock / "calls").read_text().splitlines()}, {"inspect"})
        (self.folder / "export.tar").write_bytes(tar_of([file("etc/passwd")]))
        self.assertIn("expected the output of docker save", self.run_job({}, "--images", "export.tar", status=2))
        (self.folder / "foreign.tar").write_bytes(docker_archive("job", [[]], architecture="s390x")[0])
        self.assertIn("it is for linux/s390x", self.run_job({}, "--images", "foreign.tar", status=2))

    def test_parallel_runs_save_an_image_once_and_discard_a_draft(self):
        image_id = self.add_to_engine("job", [with_shell("sleep")])
        draft = self.folder / "cache/images" / (image_id[7:] + ".draft")
        (draft / "root/half").mkdir(parents=True)
        role = {"image": "job", "port": "none", "containers": [{"command": ["sh", "-c", "test ! -e /half && exec sleep 100000"]}]}
        (self.folder / "servers.json").write_text(json.dumps({"roles": {"db": role}}))
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            arguments = ["record", "--server-file", "servers.json", "--client", CLIENT, "--ops", "1", "--read-ratio", "1", "-o"]
            list(pool.map(lambda number: self.clio(0, *arguments, f"{number}.jsonl"), range(4)))
        self.assertEqual((self.mock / "calls").read_text().count("save -o"), 1)
        self.assertFalse(draft.exists())

    def test_the_program_does_not_load_the_shared_libarchive(self):
        self.assertNotIn("libarchive", subprocess.run(["ldd", CLIO], capture_output=True, text=True).stdout)


if __name__ == "__main__":
    unittest.main()
