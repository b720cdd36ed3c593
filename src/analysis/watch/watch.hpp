#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <iosfwd>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "adapters/gaps.hpp"
#include "checker/check.hpp"
#include "checker/relations/base_relations.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/watch/dropped_values.hpp"
#include "src/analysis/watch/recorded_text.hpp"

namespace clio::watch {

struct Settings {
  std::vector<const Model*> models;              ///< each must satisfy can_watch()
  bool keep_going = false;                       ///< continue after a violation, treating the offending result as unknown
  std::size_t text_max = std::size_t{64} << 20;  ///< maximum bytes of lines kept; total memory use is a multiple of this
  std::size_t late_operations = 1000;            ///< an invocation may be listed after this many later-called operations
  Limits limits;                                 ///< the limits for each check
  std::shared_ptr<const UserObject> object;      ///< the object under test; if null, the header determines it
};

/// True if a violation of the model can be certain before the recording ends.
[[nodiscard]] bool can_watch(const Model& model);

/// The current status of a model.
struct Standing {
  const Model* model = nullptr;
  std::uint64_t violations = 0;
  std::uint64_t unknown_from = 0;  ///< the line at which the verdict became unknown; 0 if that has not happened
  std::string why;                 ///< the reason for `unknown_from`
  bool judged = true;              ///< false once Clio has stopped looking for violations of this model

  [[nodiscard]] Answer answer() const {
    return violations != 0 ? Answer::violated : unknown_from != 0 ? Answer::unknown : Answer::satisfied;
  }
};

/// A violation. `line` is the line that made it certain. `judgement` covers only the few operations that prove it, which keep their ids and
/// line numbers from the recording.
struct Violation {
  std::uint64_t line = 0;
  Judgement judgement;
};

/// Whether the recording has more data than was passed to feed().
enum class Backlog : std::uint8_t { none, some };

/// Checks a recording while it is being written.
///
///     Watch watch({.models = {&kLinearizable}});
///     watch.feed(piece);                                                    // may be split anywhere
///     const std::vector<Violation> violations = watch.judge().value();
///
/// The class keeps the lines that may still affect a verdict, and runs check() on them. Each verdict is therefore either the verdict of
/// check() on the whole recording, or unknown. Lines are dropped when no later operation can depend on them (see needed_later()).
/// Lines are also dropped when the memory limit is reached. If a model's verdict may depend on those lines, the model can no longer be
/// reported as satisfied, but violations among the remaining lines are still certain (see close()).
/// The operation at which a violation is reported does not depend on how the input was split into pieces.
class Watch {
 public:
  explicit Watch(Settings settings);

  void feed(std::string_view piece);
  /// True if enough new input has accumulated to make a call to judge() worthwhile, even if more input is waiting to be fed. An earlier
  /// call would mostly recheck old lines.
  [[nodiscard]] bool due() const;
  [[nodiscard]] bool anything_new() const { return text_.lines() > judged_lines_; }

  /// Returns the violations that have become certain since the last call, in line order. Without keep_going, it stops at the first line
  /// with a violation. Returns an error if the recording is invalid. With Backlog::some, it postpones checking recent results, because an
  /// invocation that has not been fed yet could explain them.
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(Backlog backlog = Backlog::none);
  /// Like judge(), for the end of the recording. A recording without operations gets the verdict unknown.
  [[nodiscard]] Result<std::vector<Violation>, InputError> finish();
  /// Makes every model unknown from the next line on, because the rest of the recording will not be checked.
  void abandon(const std::string& why);
  /// Sets a model's verdict to unknown if the recording does not test the model, because it lacks the kinds of operation that could reveal
  /// a violation. Call this after finish().
  void doubt_untested();
  /// Returns the first Need (a requirement for a meaningful test) that applies to all models and that the recording does not meet, or null.
  /// Call this after doubt_untested().
  [[nodiscard]] const Need* lack() const { return gaps_.first(); }
  /// Describes the part of a truncated last line that finish() skipped. Empty if nothing was skipped.
  [[nodiscard]] const std::string& cut_off() const { return cut_off_; }

  [[nodiscard]] std::span<const Standing> standings() const { return standings_; }
  [[nodiscard]] std::uint64_t lines() const { return lines_; }
  [[nodiscard]] std::uint64_t operations() const { return operations_; }
  [[nodiscard]] std::size_t operations_held() const { return text_.operations(); }
  /// The number of bytes of the recording that were consumed, counting only complete lines.
  [[nodiscard]] std::uint64_t position() const { return position_; }
  /// After resume(), returns the digest that was passed to save(). Empty for checkpoints from earlier versions of Clio, which have no
  /// digest.
  [[nodiscard]] const std::string& saved_digest() const { return saved_digest_; }

  /// Writes a checkpoint from which a later run can resume at position(). `digest` identifies the recording up to that position.
  /// Precondition: judge() has just been called.
  void save(std::ostream& out, std::string_view digest = {}) const;
  /// Resumes from the checkpoint of another run. Returns an error if the checkpoint is invalid or does not match `settings`, for example in
  /// its models.
  [[nodiscard]] static Result<Watch, std::string> resume(Settings settings, const std::string& checkpoint);

 private:
  /// The state of the recording when a check began.
  struct Moment {
    std::size_t lines = 0;                      ///< the number of lines of text_ that are checked
    Time next_call;                             ///< a lower bound on all future call times; results before it can be checked
    bool ended = false;                         ///< true if the recording has ended
    std::unordered_set<std::uint64_t> written;  ///< written (key, value) pairs; set only at the end, if a model is violated
  };

  void add_line(std::string_view line);
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(bool ended, Backlog backlog);
  [[nodiscard]] Time next_call(const History& history, Backlog backlog) const;
  [[nodiscard]] std::size_t lines_to_judge(bool ended) const;
  [[nodiscard]] std::optional<InputError> refusal(const History& history) const;
  static void make_unknown(Standing& standing, std::uint64_t line, std::string why);

  // Selecting the operations that can already be checked, and checking them.
  [[nodiscard]] static bool answer_open(const History& history, OpId op, const Moment& moment);
  [[nodiscard]] std::vector<bool> left_out(const BaseRelations& relations, const Moment& moment, const Model& model) const;
  [[nodiscard]] std::vector<Verdict> verdicts(const History& history, const Moment& moment, std::span<const Model* const> models) const;
  [[nodiscard]] std::vector<Standing*> violated(const History& history, const Moment& moment);
  [[nodiscard]] static SubHistory first_lines(const RecordedText& text, const History& history, std::size_t lines, const Model& model,
                                              const Moment& moment);
  [[nodiscard]] std::size_t first_violated_line(const History& history, const Model& model, const Moment& moment) const;

  // Explaining (explained.cpp).
  [[nodiscard]] Violation explained(const History& held, const Model& model, std::size_t line, const Moment& moment) const;
  [[nodiscard]] RecordedText archived_sources(const History& history, OpId reader) const;

  // Dropping (room.cpp).
  void drop(const History& history, const Moment& moment);
  [[nodiscard]] std::vector<bool> fitting(const History& history, std::vector<bool> open);
  [[nodiscard]] std::size_t bytes_of(const std::vector<bool>& operations) const;
  void keep(const std::vector<bool>& operations);  ///< drops all others

  Settings settings_;
  std::vector<Standing> standings_;
  std::string saved_digest_, cut_off_;
  Gaps gaps_;                                        ///< accumulated over all checks
  std::string partial_;                              ///< an incomplete last line
  RecordedText text_;                                ///< the lines kept in memory
  std::size_t judged_lines_ = 0, judged_bytes_ = 0;  ///< the part of text_ that was checked
  std::uint64_t tidied_at_ = 0;                      ///< position_ when memory was last released
  std::uint64_t lines_ = 0, operations_ = 0, position_ = 0;
  Time horizon_ = std::numeric_limits<Time>::min();  ///< operations called before this time may have been dropped
  bool ends_dropped_ = false;                        ///< a long-running operation was dropped, so its result cannot be checked
  /// Whether the memory limit forced Clio to drop operations that may affect a verdict. The first flag is for linearizable, and the second
  /// is for the other models.
  bool real_time_limited_ = false, others_limited_ = false;
  DroppedValues dropped_;  ///< the values written by those dropped operations
  /// Lines that no verdict needs any more. They are kept to explain reads of values that were overwritten long ago.
  struct Archived {
    RecordedText text;
    std::vector<bool> gone;  ///< marks the operations of `text` that this entry archives; the others are in text_ or in a later entry
  };
  std::deque<Archived> archive_;
  bool archive_whole_ = true;
};

}  // namespace clio::watch
