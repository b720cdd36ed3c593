// Holds the simulated disk to ext4 and XFS. real_disks.txt has what they left of some sequences of calls.
// As root, CLIO_DISK_SEQUENCES=1000 tries that many on images, from CLIO_FIRST_SEED on, and CLIO_REWRITE_GOLDEN=1 records the file's anew.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "tests/simulator/tracer/disk_calls/calls.hpp"
#include "tests/simulator/tracer/disk_sequences.hpp"
#include "tests/simulator/tracer/simulated.hpp"
#include "tests/support/paths.hpp"

namespace clio::test {
namespace {

using tracer::DiskFormat;

struct RealResult {
  std::string sequence;
  FolderState ext4;
  FolderState xfs;
};

std::string recorded_file() { return source_dir() + "/tests/simulator/tracer/real_disks.txt"; }

std::vector<RealResult> recorded_results() {
  std::vector<RealResult> results;
  std::ifstream file(recorded_file());
  for (std::string label, rest; file >> label && std::getline(file, rest);) {
    if (label == "calls") results.push_back({rest.substr(1)});
    if (label == "ext4") results.back().ext4 = state_in_text(rest);
    if (label == "xfs") results.back().xfs = state_in_text(rest);
  }
  return results;
}

/// Whether a file has a name, its size, or one of its bytes.
struct Fact {
  static constexpr std::size_t kName = SIZE_MAX;
  static constexpr std::size_t kSize = SIZE_MAX - 1;
  std::string name;
  std::size_t offset = kName;

  [[nodiscard]] long in(const FolderState& state) const {
    const auto file = state.find(name);
    if (file == state.end()) return -1;
    if (offset == kName || offset == kSize) return offset == kName ? 1 : std::ssize(file->second);
    return offset < file->second.size() ? file->second[offset] : -1;
  }
};

/// The folder as programs see it before the first call, and after each.
std::vector<FolderState> states_in_memory(const std::string& sequence) {
  const TemporaryFolder folder;
  DiskCalls disk(folder.path());
  std::vector<FolderState> states{state_of_folder(folder.path())};
  for (const std::string& call : calls_in(sequence)) {
    if (call.starts_with('~')) continue;
    disk.make(call);
    states.push_back(state_of_folder(folder.path()));
  }
  return states;
}

/// What a call has brought about and no later one has changed, and what both file systems have kept.
std::vector<Fact> kept_by_both(const RealResult& real) {
  const std::vector<FolderState> states = states_in_memory(real.sequence);
  std::map<std::string, std::size_t> sizes;
  for (const FolderState& state : states) {
    for (const auto& [name, content] : state) sizes[name] = std::max(sizes[name], content.size());
  }
  std::vector<Fact> kept;
  const auto consider = [&](const Fact& fact) {
    const long last = fact.in(states.back());
    const auto has_it = [&](const FolderState& state) { return fact.in(state) == last; };
    const bool lasts = std::all_of(std::ranges::find_if(states, has_it), states.end(), has_it);
    if (lasts && has_it(real.ext4) && has_it(real.xfs)) kept.push_back(fact);
  };
  for (const auto& [name, size] : sizes) {
    consider({name, Fact::kName});
    consider({name, Fact::kSize});
    // A zero, or the end of a file, may be there by chance.
    for (Fact byte{name, 0}; byte.offset < size; byte.offset += 16) {
      if (byte.in(states.back()) > 0) consider(byte);
    }
  }
  return kept;
}

/// Another program's sync(2) reaches the image too, so a state counts only if it comes twice in a row.
FolderState left_twice(DiskImage& image, const std::string& sequence) {
  FolderState last = image.left_of(sequence);
  for (FolderState next; (next = image.left_of(sequence)) != last;) last = next;
  return last;
}

class RealDisks : public SimulatorTest {
 protected:
  FolderState left_in_model(const std::string& sequence, tracer::Outage outage) {
    if (!simulated_) simulated_.emplace(tracer::Options{.tracks_syncs = true, .sync_time = tracer::kMicrosecond});
    for (const auto& entry : std::filesystem::directory_iterator(simulated_->folder())) std::filesystem::remove_all(entry);
    simulated_->simulator().adopt_files(0);
    const SimulatedProgram& program = simulated_->run("exec '" + binary_dir() + "/bin/clio_disk_calls' '" + sequence + "'");
    EXPECT_EQ(program.status, 0) << program.errors;
    simulated_->simulator().forget_unsynced(0, outage);
    FolderState state = state_of_folder(simulated_->folder());
    simulated_->run_for(60 * tracer::kSecond);  // the disk's timers end
    return state;
  }

  void note_if_impossible(const std::string& sequence, DiskFormat format, const FolderState& real) {
    constexpr int kDrawsMax = 3000;
    const FolderState least = left_in_model(sequence, {.format = format});
    bool found = least == real;
    for (int draw = 0; draw < kDrawsMax && !found; ++draw) found = left_in_model(sequence, {.torn = true, .format = format}) == real;
    if (found) return;
    ++impossible_states_;
    std::cout << sequence << "\n  " << (format == DiskFormat::ext4 ? "ext4" : "XFS") << " has left " << text_of_state(real)
              << "\n  which the model cannot; it keeps at least " << text_of_state(least) << "\n";
  }

  void expect_always_kept(const RealResult& real) {
    constexpr int kDraws = 12;
    const std::vector<Fact> kept = kept_by_both(real);
    for (int draw = 0; draw < kDraws; ++draw) {
      const FolderState left =
          left_in_model(real.sequence, {.torn = draw >= 2, .format = draw % 2 == 0 ? DiskFormat::ext4 : DiskFormat::xfs});
      for (const Fact& fact : kept) {
        ASSERT_EQ(fact.in(left), fact.in(real.ext4))
            << "of " << fact.name << ", the model has lost what both keep\nmodel " << text_of_state(left) << "\next4  "
            << text_of_state(real.ext4) << "\nXFS   " << text_of_state(real.xfs);
      }
    }
  }

  void hold_model_to(const RealResult& real) {
    SCOPED_TRACE(real.sequence);
    note_if_impossible(real.sequence, DiskFormat::ext4, real.ext4);
    note_if_impossible(real.sequence, DiskFormat::xfs, real.xfs);
    if (!real.sequence.contains('~')) expect_always_kept(real);
  }

  std::size_t impossible_states_ = 0;

 private:
  std::optional<Simulated> simulated_;
};

TEST_F(RealDisks, HaveLeftWhatTheModelAllows) {
  const std::vector<RealResult> results = recorded_results();
  ASSERT_GE(results.size(), 40U);
  for (const RealResult& real : results) hold_model_to(real);
  EXPECT_EQ(impossible_states_, 0U);
}

TEST_F(RealDisks, OnImagesLeaveWhatTheModelAllows) {
  const char* const count = std::getenv("CLIO_DISK_SEQUENCES");
  if (count == nullptr) GTEST_SKIP() << "set CLIO_DISK_SEQUENCES, as root";
  DiskImage ext4(DiskFormat::ext4);
  DiskImage xfs(DiskFormat::xfs);
  const auto tried = [&](const std::string& sequence) {
    return RealResult{sequence, left_twice(ext4, sequence), left_twice(xfs, sequence)};
  };

  if (std::getenv("CLIO_REWRITE_GOLDEN") != nullptr) {
    std::string text = "# Recorded by real_disks_test.cpp. To add a sequence, add its line `calls`, and record again.\n";
    for (const RealResult& old : recorded_results()) {
      const RealResult real = tried(old.sequence);
      text += "\ncalls " + real.sequence + "\next4  " + text_of_state(real.ext4) + "\nxfs   " + text_of_state(real.xfs) + "\n";
    }
    std::ofstream(recorded_file()) << text;
  }

  const char* const first = std::getenv("CLIO_FIRST_SEED");
  for (std::uint64_t seed = 0; seed < std::stoull(count); ++seed)
    hold_model_to(tried(draw_disk_sequence(seed + (first == nullptr ? 0 : std::stoull(first)))));
  // The model misses about one sequence in 150.
  EXPECT_LE(impossible_states_, 1 + std::stoull(count) / 50) << "the model may be milder only in rare corners";
}

}  // namespace
}  // namespace clio::test
