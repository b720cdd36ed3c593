"""What only Linux or the GNU tools have stays in checker/platform/ and in the few parts that need Linux."""
import re
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

NOT_PORTABLE = re.compile("|".join([
    r"<(linux/\w+|bits/\S+|ext/\S+|\w*intrin|malloc|endian|byteswap|elf|link|features)(\.h)?>",
    r"<sys/(auxv|epoll|eventfd|inotify|prctl|ptrace|sendfile|signalfd|statfs|syscall|sysinfo|timerfd|vfs)\.h>",
    r'"/?(proc|sys)["/](?!self/fd/"\))',  # a path that the user gave may be compared with /proc/self/fd/
    r"\b(O_TMPFILE|O_PATH|O_DIRECT|O_NOATIME|SOCK_CLOEXEC|SOCK_NONBLOCK|F_[GS]ETPIPE_SZ|POLLRDHUP|RUSAGE_THREAD|CLOCK_BOOTTIME)\b",
    r"\b(MADV_\w+|MAP_(ANON\w*|NORESERVE|POPULATE|HUGETLB|STACK)|F_OFD_\w+|PR_SET_\w+|SYS_\w+|_SC_\w*PHYS_PAGES|TCP_USER_TIMEOUT)\b",
    r"\b(st_[acm]tim|program_invocation_\w+|__GLIBC__|__linux__|__APPLE__|__builtin_ia32_\w+)\b",
    r"\b(accept4|close_range|closefrom|dup3|epoll_\w+|eventfd|execvpe|(posix_)?fallocate|get_nprocs|getauxval|getrandom|inotify_\w+"
    r"|madvise|malloc_trim|malloc_usable_size|mallopt|memfd_create|memrchr|mremap|pidfd_\w+|pipe2|posix_fadvise|ppoll|prctl|pthread_\w+_np"
    r"|renameat2|sched_[gs]etaffinity|sendfile|signalfd|statx|strchrnul|syscall|timerfd_\w+|unshare|hto[bl]e\d+|[bl]e\d+toh)\(",
    # Standard, but missing from macOS.
    r"\b(clock_nanosleep|fdatasync|sem_init|sigtimedwait|sigwaitinfo|timer_create)\(",
]))

PERMITTED = (
    "checker/platform/",
    "src/simulator/tracer/",  # left out of the build
    "src/apps/launcher/",  # left out of the build
    # These compile anywhere, and read /proc only for servers that Clio starts, which it refuses without Linux.
    "src/simulator/runtime/process_tree.cpp",
    "src/simulator/runtime/real_runtime.cpp",
    "src/simulator/runtime/debugger_stop.cpp",
    "src/simulator/servers/node_images.cpp",
    "adapters/systems/postgres",
)


def uses(text):
    """The lines that use something not portable outside a comment, with their numbers."""
    lines = enumerate(text.splitlines(), 1)
    return [(number, line.strip()) for number, line in lines if NOT_PORTABLE.search(re.sub(r"(^|\s)//.*", "", line))]


class SourcesTest(unittest.TestCase):
    def test_only_permitted_files_need_linux(self):
        files = [file for folder in ("checker", "base", "adapters", "src") for file in sorted((ROOT / folder).rglob("*.[ch]pp"))]
        self.assertGreater(len(files), 500)
        found = [f"{file.relative_to(ROOT)}:{number}: {line}" for file in files if not str(file.relative_to(ROOT)).startswith(PERMITTED)
                 for number, line in uses(file.read_text(encoding="utf-8"))]
        self.assertFalse(found, "\nuse checker/platform/platform.hpp for these:\n" + "\n".join(found))

    def test_linker_flags_are_in_one_file(self):
        lists = [file for folder in ("checker", "base", "adapters", "src") for file in (ROOT / folder).rglob("CMakeLists.txt")]
        found = [str(file) for file in lists if re.search(r"-Wl,|LINKER:|\$ORIGIN", file.read_text(encoding="utf-8"))]
        self.assertFalse(found, "linker flags belong in cmake/platform.cmake")

    def test_it_notices_calls_and_ignores_comments(self):
        for line in ("::open(folder, O_TMPFILE);", "now.st_mtim.tv_sec", 'read("/proc/self/exe")', "#include <sys/prctl.h>", "pipe2(ends)"):
            self.assertEqual(uses(line), [(1, line)])
        self.assertEqual(uses("posix_madvise(at, size, POSIX_MADV_SEQUENTIAL);  // not MADV_HUGEPAGE"), [])


if __name__ == "__main__":
    unittest.main()
