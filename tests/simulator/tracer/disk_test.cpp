// What a power failure leaves, and the other faults of disks. tests/testing/gate/harsh_machine_test.cpp has servers that they catch.
#include <set>
#include <sstream>

#include "tests/simulator/tracer/simulated.hpp"

namespace clio::test {
namespace {

using tracer::DiskFormat;
using tracer::kSecond;
using Texts = std::set<std::string>;

class DiskInSimulator : public SimulatorTest {};

TEST_F(DiskInSimulator, ASyncTakesVirtualTime) {
  const std::string line = python_with_os(R"(import time
f, g = open('f', O_WRONLY | O_CREAT), open('g', O_WRONLY | O_CREAT | O_DSYNC)
for act in (lambda: write(f, b'a'), lambda: fsync(f), lambda: fdatasync(f), sync, lambda: write(g, b'a')):
    start = time.monotonic()
    act()
    print(round(time.monotonic() - start), end=' '))");
  EXPECT_EQ(Simulated({.sync_time = 3 * kSecond}).run(line).output, "0 3 3 3 3 ");
}

struct PowerFailure {
  const char* name;
  const char* statements;  ///< `f` is a descriptor of the file "f", which holds "old" from before the run
  const char* left;        ///< in "f"; if the two differ, on ext4 and then on XFS
};
std::ostream& operator<<(std::ostream& out, const PowerFailure& failure) { return out << failure.name; }

std::string left_on(DiskFormat format, const std::string& statements) {
  const TemporaryFolder data;
  (void)data.write("n0/f", "old");
  Simulated simulated({.data_folder = data.path(), .tracks_syncs = true, .sync_time = kSecond});
  const SimulatedProgram& program = simulated.run(python_with_os("f = open('f', O_RDWR)\n" + statements));
  EXPECT_EQ(program.status, 0) << program.errors;
  simulated.simulator().forget_unsynced(0, {.format = format});
  return simulated.run("tr '\\0' . <f || printf gone").output;
}

std::string left_after_power_failure(const std::string& statements) {
  const std::string ext4 = left_on(DiskFormat::ext4, statements);
  const std::string xfs = left_on(DiskFormat::xfs, statements);
  return ext4 == xfs ? ext4 : ext4 + " | " + xfs;
}

class SimulatedDisk : public DiskInSimulator, public testing::WithParamInterface<PowerFailure> {};

TEST_P(SimulatedDisk, KeepsOnlyWhatWasSynced) { EXPECT_EQ(left_after_power_failure(GetParam().statements), GetParam().left); }

const PowerFailure kPowerFailures[] = {
    {"Overwrite", "write(f, b'N'); write(f, b'EWER'); pwrite(f, b'x', 1); close(f)", "old"},
    {"SyncedOverwrite", "write(f, b'N'); fsync(f); writev(f, [b'E', b'W']); pwritev(f, [b'y'], 0)", "Nld"},
    {"Append", "g = open('f', O_WRONLY | O_APPEND); write(g, b'1'); fdatasync(g); write(g, b'2'); pwrite(g, b'3', 0)", "old1"},
    {"PositionAfterRead", "read(f, 2); write(dup(f), b'D')", "old"},
    {"Truncation", "ftruncate(f, 1); pwrite(f, b'x', 5); truncate('f', 0)", "old"},
    {"TruncationByOpen", "write(open('f', O_WRONLY | O_TRUNC), b'newer')", "old"},
    {"Extension", "ftruncate(f, 5); fsync(f); posix_fallocate(f, 0, 9); pwrite(f, b'x', 3)", "old.."},
    {"SyncOfAnotherDescriptor", "write(f, b'new'); fsync(open('f', O_RDONLY))", "new"},
    {"SyncOfAnotherFile", "write(f, b'new'); fsync(open('g', O_WRONLY | O_CREAT)); fsync(open('.', O_RDONLY))", "old"},
    {"SyncOfEverything", "write(f, b'new'); sync()", "new"},
    {"SynchronousWrite", "g = open('f', O_WRONLY | O_SYNC); write(g, b'n'); pwrite(g, b'w', 2)", "nlw"},
    {"RenameWithoutSync", "write(open('g', O_WRONLY | O_CREAT), b'new'); rename('g', 'f'); fsync(open('.', 0))", "... | "},
    {"RenameLongBeforeASync",
     "import time; write(open('g', O_WRONLY | O_CREAT), b'new'); rename('g', 'f'); time.sleep(1); fsync(open('.', 0))", "new | "},
    {"TruncationAndCloseBeforeASync",
     "import time; g = open('f', O_WRONLY | O_TRUNC); write(g, b'new'); close(g); time.sleep(1); fsync(open('h', O_CREAT))", "new"},
    {"AppendBeforeTheSyncOfAnotherFile", "pwrite(f, b'new', 3); fsync(open('g', O_CREAT))", "old... | old"},
    {"SyncFlagOfAWrite", "pwritev(f, [b'n'], 0, RWF_DSYNC); pwritev(f, [b'e', b'w'], 0, RWF_SYNC | RWF_APPEND); pwrite(f, b'x', 0)",
     "nldew"},
    {"RenameAfterSync",
     "write(f, b'x'); g = open('g', O_WRONLY | O_CREAT); write(g, b'new'); fsync(g); rename('g', 'f'); fsync(open('.', 0))", "new"},
    {"RenameWithoutSyncOfFolder", "g = open('g', O_WRONLY | O_CREAT); write(g, b'new'); fsync(g); rename('g', 'f')", "old"},
    {"RenameAndSyncOfItsFile", "g = open('g', O_WRONLY | O_CREAT); write(g, b'new'); rename('g', 'f'); fsync(g)", "new"},
    {"RenameAndSyncOfAnOlderChange", "h = open('h', O_WRONLY | O_CREAT); rename('f', 'g'); fsync(h)", "gone"},
    {"RenameAndSyncOfACommittedChange", "import time; h = open('h', O_CREAT); time.sleep(6); rename('f', 'g'); fsync(h)", "old | gone"},
    {"RenameAndSyncOfItsData", "rename('f', 'g'); write(f, b'new'); fdatasync(f)", "new | gone"},
    {"RenameAndSyncOfALaterChange", "open('g', O_CREAT); rename('g', 'f'); fsync(open('h', O_WRONLY | O_CREAT))", ""},
    {"Removal", "write(f, b'x'); unlink('f'); assert fstat(f).st_nlink == 0; mkdir('f')", "old"},
    {"RemovalOfItsFolder", "mkdir('d'); link('f', 'd/g'); unlink('f'); rename('d', 'e'); unlink('e/g'); rmdir('e')", "old"},
    {"WriteBack", "import time; write(f, b'n'); time.sleep(36); write(f, b'ew')", "nld"},
    {"WriteBackOfNames", "import time; unlink('f'); open('f', O_CREAT); time.sleep(36); unlink('f')", ""},
    {"NoWriteBackYet", "import time; write(f, b'n'); time.sleep(29)", "old"},
    {"ReusedInode", "write(f, b'x'); close(f); unlink('f'); sync(); open('f', O_WRONLY | O_CREAT); fsync(open('.', 0))", ""},
    {"WriteDuringSync", "import time\nlseek(f, 3, 0); write(f, b'1')\nif fork(): fsync(f)\nelse: time.sleep(0.5); write(f, b'2')", "old1"},
    {"UnfinishedSync", "import time\nwrite(f, b'new')\nif fork(): time.sleep(0.5)\nelse: fsync(f)", "old"},
    {"SharedMapping", "import mmap; ftruncate(f, 4); mmap.mmap(f, 4)[:] = b'maps'", "old"},
    {"SyncedMapping", "import mmap; write(f, b'x'); m = mmap.mmap(f, 3); m[1:] = b'ap'; m.flush(); m[:] = b'new'", "xap"},
    {"MappingThatBecomesWritable",
     "import ctypes; c = ctypes.CDLL(None); c.mmap.restype = ctypes.c_void_p; m = ctypes.c_void_p(c.mmap(None, 3, 0, 1, f, "
     "ctypes.c_long(0))); "
     "c.mprotect(m, 3, 3); ctypes.memmove(m, b'map', 3)",
     "old"},
    {"SyncedMappingWhoseNameIsGone",
     "import mmap; link('f', 'g'); m = mmap.mmap(open('g', O_RDWR), 3); unlink('g'); m[:] = b'map'; m.flush()", "map"},
    {"MappingAfterASyncedWrite",
     "import mmap; ftruncate(f, 8192); fsync(f); pwrite(f, b'x', 5000); pwritev(f, [b'new'], 0, RWF_DSYNC); mmap.mmap(f, 3); ftruncate(f, "
     "3); "
     "fsync(open('g', O_CREAT))",
     "new"},
    {"RenameBeforeATruncationThatTheLogHasNoRoomFor",
     "g = open('g', O_RDWR | O_CREAT); ftruncate(g, 65 << 20); sync(); rename('f', 'h'); ftruncate(g, 0); ftruncate(g, 1)", "gone"},
    {"GrowthOfAMappedFile", "import mmap; m = mmap.mmap(f, 3); ftruncate(f, 5); m[:] = b'map'; fsync(open('g', O_CREAT))", "old.."},
    {"TruncationOfAMappedFile", "import mmap; mmap.mmap(f, 3); ftruncate(f, 1); ftruncate(f, 3); fsync(open('g', O_CREAT))", "o.."},
    {"TruncationBeforeASyncedName", "ftruncate(f, 1); fsync(open('g', O_WRONLY | O_CREAT))", "o"},
    {"SyncOfMappedFile", "import mmap; mmap.mmap(f, 3)[:] = b'map'; fsync(f); write(f, b'x')", "map"},
    {"WriteBackOfMapping", "import mmap, time; m = mmap.mmap(f, 3); m[:] = b'map'; time.sleep(36); m[:] = b'new'", "map"},
};
INSTANTIATE_TEST_SUITE_P(Each, SimulatedDisk, testing::ValuesIn(kPowerFailures), testing::PrintToStringParamName());

TEST_F(DiskInSimulator, ALargeMappingLosesWhatWasNotSynced) {
  Simulated simulated({.tracks_syncs = true});
  const std::string mapped = "import mmap; f = open('f', O_RDWR | O_CREAT); ftruncate(f, 3 << 30); m = mmap.mmap(f, 3 << 30); ";
  EXPECT_EQ(simulated.run(python_with_os(mapped + "m[-1] = 1; m.flush(); m[-2] = m[0] = 2")).status, 0);
  simulated.simulator().forget_unsynced(0, {});
  EXPECT_EQ(simulated.run(python_with_os(mapped + "print(m[0], m[-2], m[-1])")).output, "0 0 1\n");
}

TEST_F(DiskInSimulator, APowerFailureReportsAReadOnlyMappingThatHasBecomeWritable) {
  Simulated simulated({.tracks_syncs = true});
  (void)simulated.start(python_with_os(
      "import ctypes, time; f = open('f', O_RDWR | O_CREAT); ftruncate(f, 3); c = ctypes.CDLL(None); c.mmap.restype = ctypes.c_void_p; "
      "c.mprotect(ctypes.c_void_p(c.mmap(None, 3, 1, 1, f, ctypes.c_long(0))), 3, 3); time.sleep(9)"));
  simulated.run_for(kSecond);
  simulated.simulator().go_silent(0);
  EXPECT_TRUE(simulated.simulator().data_beyond_faults().starts_with("a power failure cannot affect /clio/data/n0/f"));
}

const std::string kForEachFile = "for f in [open(str(name), O_RDWR | O_CREAT) for name in range(80)]:\n  ";

/// What torn power failures leave of a file `f` to which `synced` and then `unsynced` were done. Each `unit` of equal bytes is a letter: a
/// dot for zeros, and ? for anything else.
Texts left_of_torn_files(const std::string& synced, const std::string& unsynced, tracer::Outage outage = {}, int unit = 256) {
  outage.torn = true;
  const std::string parts = "parts = iter(lambda: read(f, " + std::to_string(unit) + "), b'')\n  ";
  const std::string letters = "print(''.join('?' if len(set(part)) > 1 else chr(part[0] or 46) for part in parts)); ftruncate(f, 0)";
  Simulated simulated({.tracks_syncs = true});
  Texts left;
  for (int round = 0; round < 8; ++round) {
    const SimulatedProgram& writer = simulated.run(python_with_os(kForEachFile + synced + "\nsync()\n" + kForEachFile + unsynced));
    EXPECT_EQ(writer.status, 0) << writer.errors;
    simulated.simulator().forget_unsynced(0, outage);
    std::istringstream lines(simulated.run(python_with_os(kForEachFile + parts + letters)).output);
    for (std::string line; std::getline(lines, line);) left.insert(line);
  }
  return left;
}

TEST_F(DiskInSimulator, ADirectOverwriteIsDurableAfterTheSyncOfAnyFile) {
  const auto left = [](const std::string& statements) {
    return left_after_power_failure(
        "import mmap; write(f, b'o' * 512); fsync(f); other = open('g', O_WRONLY | O_CREAT); sync()\n"
        "direct = open('f', O_WRONLY | O_DIRECT)\n"
        "sector = mmap.mmap(-1, 512, flags=mmap.MAP_PRIVATE); sector[:] = b'n' * 512\n" +
        statements);
  };
  EXPECT_EQ(left("write(direct, sector); fsync(other)"), std::string(512, 'n'));
  EXPECT_EQ(left("fsync(other); write(direct, sector)"), std::string(512, 'o'));
  EXPECT_EQ(left("pwrite(direct, sector, 512); fsync(other)"), std::string(512, 'o')) << "the size is not synced";
}

TEST_F(DiskInSimulator, AnySetOfSectorsSurvivesInAnyVersion) {
  EXPECT_EQ(left_of_torn_files("write(f, b'o' * 1024)", "pwrite(f, b'a' * 1024, 0); pwrite(f, b'b' * 256, 256)"),
            (Texts{"oooo", "aaoo", "aboo", "ooaa", "aaaa", "abaa"}));
}

TEST_F(DiskInSimulator, AnAppendWithinABlockIsNeverCutAndLeavesZerosOnlyOnExt4) {
  const auto left = [](DiskFormat format) {
    return left_of_torn_files("write(f, b'o' * 256)", "pwrite(f, b'a' * 768, 256)", {.format = format});
  };
  EXPECT_EQ(left(DiskFormat::ext4), (Texts{"o", "o...", "oa..", "o.aa", "oaaa"}));
  EXPECT_EQ(left(DiskFormat::xfs), (Texts{"o", "oaaa"}));
}

TEST_F(DiskInSimulator, ANewBlockShowsWhollyOrNotAtAll) {
  const auto left = [](DiskFormat format) { return left_of_torn_files("pass", "write(f, b'a' * 8192)", {.format = format}, 2048); };
  EXPECT_EQ(left(DiskFormat::ext4), (Texts{"", "..", "aa", "....", "aa..", "..aa", "aaaa"}));
  EXPECT_EQ(left(DiskFormat::xfs), (Texts{"", "aa", "..aa", "aaaa"}));
}

TEST_F(DiskInSimulator, APreallocatedBlockIsNewButOneWithWrittenZerosIsNot) {
  EXPECT_EQ(left_of_torn_files("posix_fallocate(f, 0, 1024)", "write(f, b'a' * 1024)"), (Texts{"....", "aaaa"}));
  EXPECT_EQ(left_of_torn_files("write(f, bytes(1024))", "write(f, b'a' * 1024)"), (Texts{"....", "aa..", "..aa", "aaaa"}));
}

TEST_F(DiskInSimulator, GarbageComesOnRequestAndSparesWhatWasSynced) {
  const Texts left = left_of_torn_files("write(f, b'o' * 256)", "pwrite(f, b'a' * 768, 256)", {.garbage = 1});
  EXPECT_EQ(left, (Texts{"o", "o???", "oa??", "o?aa", "oaaa"}));
}

TEST_F(DiskInSimulator, ATruncationNeverMixesOldAndNew) {
  EXPECT_EQ(left_of_torn_files("write(f, b'o' * 1024)", "ftruncate(f, 0); pwrite(f, b'a' * 1024, 0)"), (Texts{"oooo", "", "....", "aaaa"}));
}

TEST_F(DiskInSimulator, AMappingIsTornBetweenSectorsUnlessItsBlockIsNew) {
  const std::string store = "import mmap; mmap.mmap(f, 1024)[:] = b'a' * 1024";
  EXPECT_EQ(left_of_torn_files("write(f, b'o' * 1024)", store), (Texts{"oooo", "aaoo", "ooaa", "aaaa"}));
  EXPECT_EQ(left_of_torn_files("ftruncate(f, 1024)", store), (Texts{"....", "aaaa"}));
}

TEST_F(DiskInSimulator, AnOverwriteAndItsSyncCommitTheJournalOnlyOnceTheClockHasTicked) {
  const auto left = [](const std::string& pause) {
    Simulated simulated({.tracks_syncs = true, .sync_time = tracer::kMicrosecond});
    const std::string before = "import time; f = open('f', O_RDWR | O_CREAT); write(f, b'a'); fsync(f); mkdir('d')\n";
    EXPECT_EQ(simulated.run(python_with_os(before + pause + "; pwrite(f, b'b', 0); fsync(f)")).status, 0);
    simulated.simulator().forget_unsynced(0, {});
    return simulated.run("echo *").output;
  };
  EXPECT_EQ(left("pass"), "f\n");
  EXPECT_EQ(left("time.sleep(0.004)"), "d f\n");
}

TEST_F(DiskInSimulator, NamesSurviveInTheOrderInWhichTheyChanged) {
  Texts left;
  Simulated simulated({.tracks_syncs = true});
  for (int round = 0; round < 30; ++round) {
    ASSERT_EQ(simulated.run("rm -f a b c; sync; : >a; : >b; mv a c").status, 0);
    simulated.simulator().forget_unsynced(0, {.torn = true});
    left.insert(simulated.run("echo *").output);
  }
  EXPECT_EQ(left, (Texts{"*\n", "a\n", "a b\n", "b c\n"}));
}

TEST_F(DiskInSimulator, SizesSurviveOnlyWithTheNamesBeforeThem) {
  Texts left;
  Simulated simulated({.tracks_syncs = true});
  for (int round = 0; round < 40; ++round) {
    ASSERT_EQ(simulated.run("rm -f b; : >a; printf old >log; sync; mv a b; : >log; printf 1 >>log").status, 0);
    simulated.simulator().forget_unsynced(0, {.torn = true});
    left.insert(simulated.run("echo [ab] $(wc -c <log)").output);
  }
  EXPECT_EQ(left, (Texts{"a 3\n", "b 3\n", "b 0\n", "b 1\n"}));
}

TEST_F(DiskInSimulator, WhatAKilledProgramWroteIsThereButNotDurable) {
  Simulated simulated({.tracks_syncs = true});
  EXPECT_EQ(simulated.run(": >f; sync; printf new >>f; kill -9 $$").status, 137);
  EXPECT_EQ(simulated.run("cat f").output, "new");
  EXPECT_EQ(simulated.simulator().forget_unsynced(0, {}).losses.at(0).bytes, 3U);
  EXPECT_EQ(simulated.run("cat f").output, "");
}

TEST_F(DiskInSimulator, ReportsTheLastWriteAndSyncOfEachDamagedFile) {
  Simulated simulated({.tracks_syncs = true});
  ASSERT_EQ(simulated.run(": >a; : >b; : >whole; sync; sleep 1; printf 1 >>a; sync a; sleep 1; printf 2 >>a; printf 3 >>b").status, 0);
  std::map<std::string, std::pair<std::int64_t, std::int64_t>> seconds;
  for (const tracer::FileWithLoss& file : simulated.simulator().forget_unsynced(0, {}).files)
    seconds[file.name] = {file.written.value() / tracer::kSecond, file.synced.value() / tracer::kSecond};
  EXPECT_EQ(seconds, (decltype(seconds){{"a", {2, 1}}, {"b", {2, 0}}}));
}

TEST_F(DiskInSimulator, SharedMemoryIsAnotherDevice) {
  EXPECT_EQ(Simulated().run(": >f; : >/dev/shm/f; stat -c %d . f /dev/shm /dev/shm/f").output, "1\n1\n2\n2\n");
}

TEST_F(DiskInSimulator, ASyncThatHasFailedIsNotMadeUpForByTheNext) {
  Simulated simulated({.tracks_syncs = true});
  ASSERT_EQ(simulated.run("printf old >f; sync; printf new 1<>f").status, 0);
  simulated.simulator().set_disk_trouble(0, tracer::DiskTrouble::errors);
  EXPECT_NE(simulated.run("while sync f; do until printf new 1<>f; do :; done; done").errors.find("Input/output error"), std::string::npos);
  EXPECT_GT(simulated.simulator().set_disk_trouble(0, tracer::DiskTrouble::none), 0U);
  EXPECT_EQ(simulated.run("sync f && cat f").output, "new");
  const std::vector<tracer::Loss> lost = simulated.simulator().forget_unsynced(0, {}).losses;
  ASSERT_EQ(lost.size(), 1U);
  EXPECT_EQ(lost.front().bytes, 3U);
}

TEST_F(DiskInSimulator, AFailedSyncIsToldToEachDescriptorAndSparesWhatWasDurable) {
  Simulated simulated({.tracks_syncs = true});
  const SimulatedProgram& program = simulated.start(python_with_os(R"(import time
f, g = open('f', O_RDWR | O_CREAT), open('f', O_RDWR)
write(f, b'o' * 8192); sync()
pwrite(f, b'a', 0); pwritev(f, [b'b'], 4096, RWF_DSYNC); time.sleep(2)
def fails(file):
    try: return fsync(file) or False
    except OSError: return True
while not fails(f): pwrite(f, b'a', 0)
time.sleep(2)
print(fails(f), fails(g), fails(g), fails(open('f', O_RDWR))))"));
  simulated.run_for(kSecond);
  simulated.simulator().set_disk_trouble(0, tracer::DiskTrouble::errors);
  simulated.run_for(2 * kSecond);
  simulated.simulator().set_disk_trouble(0, tracer::DiskTrouble::none);
  EXPECT_EQ(simulated.finish(program).output, "False True False False\n") << program.errors;
  simulated.simulator().forget_unsynced(0, {});
  EXPECT_EQ(simulated.run("tr -d o <f").output, "b");
}

TEST_F(DiskInSimulator, AFullDiskCutsAWriteShortAndTakesOverwrites) {
  Simulated simulated({.tracks_syncs = true});
  simulated.simulator().set_disk_trouble(0, tracer::DiskTrouble::full);
  const SimulatedProgram& program = simulated.run(python_with_os(R"(f = open('f', O_RDWR | O_CREAT)
print(0 < write(f, b'a' * 1000) < 1000, pwrite(f, b'b', 0), statvfs('.').f_bavail)
write(f, b'a'))"));
  EXPECT_EQ(program.output, "True 1 0\n");
  EXPECT_NE(program.errors.find("No space left"), std::string::npos);
}

TEST_F(DiskInSimulator, DamageHitsDataAndCanBeUndone) {
  Simulated simulated({.tracks_syncs = true});
  ASSERT_EQ(simulated.run("truncate -s 1M empty f; printf data 1<>f").status, 0);
  const std::string differences = "printf data | cmp -l -n 4 - f | wc -l";
  EXPECT_TRUE(simulated.simulator().corrupt_file(0, false).ends_with(" of f"));
  EXPECT_EQ(simulated.run(differences + "; mv f g; ln g f").output, "1\n");
  EXPECT_EQ(simulated.simulator().corrupt_file(0, true).substr(0, 20), "the sector at byte 0");
  EXPECT_TRUE(simulated.simulator().is_damaged(0));
  simulated.simulator().repair_files(0);
  EXPECT_EQ(simulated.run(differences).output, "0\n");

  ASSERT_NE(simulated.simulator().corrupt_file(0, false), "");
  ASSERT_EQ(simulated.run("printf next 1<>f").status, 0);
  EXPECT_FALSE(simulated.simulator().is_damaged(0));
}

TEST_F(DiskInSimulator, DamageSparesWhatTheServerHasNotWrittenAndWhatHasANameElsewhere) {
  const TemporaryFolder data;
  (void)data.write("n0/given", "data");
  Simulated simulated({.data_folder = data.path(), .tracks_syncs = true});
  ASSERT_EQ(simulated.run("printf data >set-up").status, 0);
  simulated.simulator().end_setup(0);
  ASSERT_EQ(simulated.run("chmod 600 given set-up; printf data >linked; ln linked ../outside").status, 0);
  EXPECT_EQ(simulated.simulator().corrupt_file(0, false), "");

  ASSERT_EQ(simulated.run("printf more >>set-up; ln set-up twin; ln set-up removed; sync; rm removed").status, 0);
  simulated.simulator().forget_unsynced(0, {});
  EXPECT_NE(simulated.simulator().corrupt_file(0, false), "");
  EXPECT_EQ(simulated.run("cat given linked").output, "datadata");
}

TEST_F(DiskInSimulator, TheDiskRefusesAChangeThatItCannotRemember) {
  Simulated simulated({.tracks_syncs = true});
  EXPECT_THROW(simulated.run("truncate -s 3G sparse; : >sparse"), tracer::Error);
}

TEST_F(DiskInSimulator, APowerFailureStrikesOneHostOnce) {
  Simulated simulated({.tracks_syncs = true});
  for (const tracer::HostId host : {0U, 1U})
    ASSERT_EQ(simulated.run("mkdir d; sync .; : >d/f; sync d; printf a >d/f; chmod 400 d/f", host).status, 0);
  simulated.simulator().forget_unsynced(0, {});
  EXPECT_EQ(simulated.run("cat d/f", 0).output, "");
  EXPECT_EQ(simulated.run("cat d/f", 1).output, "a");
  ASSERT_EQ(simulated.run("chmod 600 d/f; printf b >>d/f; sync d/f").status, 0);
  simulated.simulator().forget_unsynced(0, {});
  EXPECT_EQ(simulated.run("cat d/f").output, "b");
}

}  // namespace
}  // namespace clio::test
