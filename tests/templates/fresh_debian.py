#!/usr/bin/python3 -B
"""Runs the GitHub and GitLab templates with Clio's HEAD, from a git URL and from a tarball. Each job gets a fresh Debian 13 without a toolchain.

usage: sudo tests/templates/fresh_debian.py NEW_FOLDER

It needs micromamba and `scripts/install-dependencies.sh --templates --debootstrap`, and takes about as long as two builds of Clio.
The jobs run in a chroot, under the stand-ins of services.py. They install real packages, but use neither real images nor real actions:
- For GitLab's image, a minimal Debian gets this machine's micromamba.
- For GitHub's Ubuntu runner, it gets the packages in RUNNER and a user with sudo. The action adds this machine's micromamba to that user's PATH.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys

import services
from harness import ROOT, TEMPLATES, write_script

RUNNER = ["ca-certificates", "curl", "git", "make", "python3", "sudo"]
GIT_URL, TARBALL_URL = "file:///shared/clio.git", "file:///shared/clio.tar.gz"
GATES = [(services.gitlab, ".gitlab-ci.yml"), (services.github, ".github/workflows/gate.yml")]
OTHERS = [(services.gitlab, "shards/gitlab.yml"), (services.github, "shards/github.yml"), (services.gitlab, "upgrade/gitlab.yml"), (services.github, "upgrade/github.yml")]


def call(*command):
    subprocess.run(command, stdin=subprocess.DEVNULL, check=True)


def create_systems(folder):
    """Creates the root file system for each service, and the folder that all jobs see as /shared."""
    image, runner = folder / "gitlab", folder / "github"
    call("debootstrap", "--variant=minbase", "trixie", image)
    for path in "etc/hosts", "etc/ssl/certs/ca-certificates.crt", "usr/local/share/ca-certificates":
        call("cp", "-r", "--parents", f"/{path}", image)
    (image / "shared").mkdir()
    (image / "etc/ccache.conf").write_text("cache_dir = /shared/ccache\ncompiler_check = %compiler% --version\n")  # speeds up the second build
    call("cp", "-a", image, runner)
    call("chroot", runner, "sh", "-ec", f"""apt-get update -qq; apt-get install -qq --no-install-recommends {" ".join(RUNNER)} >/dev/null
        useradd --create-home runner; echo 'runner ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/runner""")
    call("git", "init", "--quiet", "--bare", "--initial-branch=main", folder / "shared/clio.git")
    call("git", "-C", folder / "shared/clio.git", "fetch", "--quiet", "--depth=1", ROOT, "HEAD:refs/heads/main")


class Project(services.Project):
    """Has a server that `make` builds and a gate for its upgrade, too. All its files are in the repository."""

    def __init__(self, folder, system):
        super().__init__(folder)
        self.system = system
        for source in services.EXAMPLES / "http_server.py", ROOT / "recipes/starter-http/stand_in.py":
            shutil.copy(source, self.repository)
        write_script(self.repository / "our-server", 'exec python3 http_server.py "$2" 0')
        (self.repository / "Makefile").write_text("kv: stand_in.py\n\tcp $< $@\n")
        (self.repository / "clio/servers.json").write_text(json.dumps({
            "clio_servers": 1, "processes": [{"command": "exec python3 {version} http {port} {folder}"}], "client": "exec python3 clio/client.py {address}",
            "versions": {"order": ["versions/old/kv", "versions/new/kv"], "roll_back": "while-mixed"}}))
        (self.repository / "clio/upgrade.json").write_text(json.dumps({
            "clio_gate": 1, "seeds": {"count": 2}, "faults": {"upgrade": "versions"}, "workloads": {"slow": {"ops": 100, "think": "300ms"}},
            "subjects": [{"name": "kv", "server_file": "clio/servers.json", "nodes": 1, "keeps": ["linearizable"]}]}))
        self.commit()
        self.commit()

    def new_job(self, **variables):
        self.jobs.append(Job(self, self.folder / f"job-{len(self.jobs)}", variables))
        return self.jobs[-1]


class Job(services.Job):
    def __init__(self, project, root, variables):
        call("cp", "-a", project.system, root)
        super().__init__(project, root, {})
        self.root, self.user = root, "runner"
        self.variables = {"PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "PORT": self.variables["PORT"],
                          "GITHUB_STEP_SUMMARY": "/tmp/summary", **variables}

    def use_image(self, image):
        assert image["name"] == "mambaorg/micromamba:2-debian13", image
        shutil.copy(shutil.which("micromamba"), self.root / "bin")
        self.user = image["docker"]["user"]

    def set_up_micromamba(self):
        call("install", "-D", shutil.which("micromamba"), self.root / "home/runner/micromamba-bin/micromamba")
        self.variables["PATH"] = "/home/runner/micromamba-bin:" + self.variables["PATH"]

    def run(self, *command):
        # The mounts belong to a new namespace, so they end with the command.
        enter = """root=$1 shared=$2 user=$3; shift 3
            mount --bind "$root" "$root"; mount --bind "$shared" "$root/shared"
            for folder in proc sys dev; do mount --rbind /$folder "$root/$folder"; done
            chroot "$root" chown -R "$user:" /checkout
            exec chroot --userspec="$user" "$root" env -i -C /checkout "$@" """
        variables = {"HOME": "/root" if self.user == "root" else f"/home/{self.user}", **self.variables}
        result = subprocess.run(["unshare", "--mount", "sh", "-ec", enter, "-", self.root, self.project.system.parent / "shared", self.user,
                                 *(f"{name}={value}" for name, value in variables.items()), *command], stdin=subprocess.DEVNULL)
        self.status = self.status or result.returncode
        return self.status


def run_template(folder, service, template, url, cached=False):
    """Exits unless the gate passes. With `cached`, the service's cache has the package of an earlier build. Returns the last job."""
    print(f"== {template} with {url}", flush=True)
    shutil.rmtree(folder / "project", ignore_errors=True)
    project = Project(folder / "project", folder / service.__name__)
    if cached:
        call("install", "-D", folder / "clio.deb", project.folder / "cache/clio.deb")
    changed = project.folder / "template.yml"
    changed.write_text((TEMPLATES / template).read_text().replace("https://example.org/clio.git", url))
    status = service(project, changed)
    if status != 0 or not list(project.folder.glob("artifacts/*/clio-gate/latest/result.json")):
        sys.exit(f"{template} with {url} has the status {status}, or kept no result. Its jobs are in {project.folder}")
    return project.jobs[-1]


def keep_packages(folder, job):
    """Takes the .deb from a job that built Clio, and makes the tarball from the same build."""
    shutil.copy(job.checkout / "clio.deb", folder)
    if job.run("sh", "-ec", "cd /tmp/*/build; ../build-tools/toolchain/bin/cpack -G TGZ; cp clio-*.tar.gz /shared/clio.tar.gz"):
        sys.exit("cpack made no tarball")


def main():
    if len(sys.argv) != 2 or os.geteuid() != 0 or not shutil.which("micromamba"):
        sys.exit(__doc__)
    folder = pathlib.Path(sys.argv[1]).resolve()
    folder.mkdir()
    create_systems(folder)
    keep_packages(folder, run_template(folder, *GATES[0], GIT_URL))
    run_template(folder, *GATES[1], GIT_URL)
    for template in OTHERS:
        run_template(folder, *template, GIT_URL, cached=True)
    for template in GATES + OTHERS:
        run_template(folder, *template, TARBALL_URL)
    print("== all templates passed")


if __name__ == "__main__":
    main()
