#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iosfwd>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "adapters/lint/gaps.hpp"
#include "checker/check.hpp"
#include "checker/listing/anomalous_reads.hpp"
#include "checker/relations/base_relations.hpp"
#include "src/analysis/judgement/judgement.hpp"
#include "src/analysis/watch/dropped_values.hpp"
#include "src/analysis/watch/recorded_text.hpp"

namespace clio::watch {

/// A violation. `line` is the line that made it certain, or with Settings::keep_going the response of the anomalous read. `judgement` has
/// one verdict. If the violation is explained, it covers the few operations that prove it, with their ids and lines from the recording.
struct Violation {
  std::uint64_t line = 0;
  Judgement judgement;
  std::string operation;  ///< instead of an explanation: "process 1 read 34 from k2"
};

struct Settings {
  std::vector<const Model*> models;              ///< each must satisfy can_watch()
  bool keep_going = false;                       ///< continue after a violation, treating the offending result as unknown
  std::size_t text_max = std::size_t{64} << 20;  ///< memory limit for the stored lines, in bytes; total use is a multiple of this
  /// Tolerance for recordings that are not sorted by call time: an invocation may be out of order by up to this many operations.
  std::size_t late_operations = 1000;
  Limits limits;                             ///< the limits for each check
  std::shared_ptr<const UserObject> object;  ///< the object under test; if null, the recording's header determines it
  std::uint64_t explained_max = std::numeric_limits<std::uint64_t>::max();  ///< violations of each model
  std::function<void(Violation)> report;  ///< if set, receives each violation at once, and Watch::judge() returns none
};

/// True if a violation of the model can be certain before the recording ends.
[[nodiscard]] bool can_watch(const Model& model);

struct Standing {
  const Model* model = nullptr;
  std::uint64_t violations = 0;
  std::uint64_t unknown_from = 0;  ///< the line at which the verdict became unknown; 0 if that has not happened
  std::string why;                 ///< why the verdict became unknown
  bool judged = true;              ///< false once Clio has stopped looking for violations of this model

  [[nodiscard]] Answer answer() const {
    return violations != 0 ? Answer::violated : unknown_from != 0 ? Answer::unknown : Answer::satisfied;
  }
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
/// The memory limit may also force the class to drop lines that a model's verdict could depend on. That model can then no longer be
/// reported as satisfied, but violations among the remaining lines are still certain (see close()).
/// The operation at which the first violation is reported does not depend on how the input was split into pieces.
class Watch {
 public:
  explicit Watch(Settings settings);

  void feed(std::string_view piece);
  /// True if it is time to call judge(), even if more input is waiting. Calling judge() sooner would mostly recheck old lines.
  [[nodiscard]] bool due() const;
  [[nodiscard]] bool anything_new() const { return text_.lines() > judged_lines_; }

  /// Returns the violations that have become certain since the last call, or an error if the recording is invalid. Unless
  /// Settings::keep_going is set, checking stops at the first line with a violation. With Backlog::some, recent results are not checked
  /// yet, because an invocation that is still to be fed could explain them.
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(Backlog backlog = Backlog::none);
  /// Like judge(), for the end of the recording. A recording without operations gets the verdict unknown.
  [[nodiscard]] Result<std::vector<Violation>, InputError> finish();
  /// Makes every model unknown from the next line on, because the rest of the recording will not be checked.
  void abandon(const std::string& why);
  /// Changes the verdict to unknown for each model that the recording did not really test. A model is untested if the recording has none of
  /// the operations that could reveal a violation. Call this after finish().
  void doubt_untested();
  /// Returns the first requirement for a meaningful test that the recording does not meet, such as "some read returned a value", or null.
  /// Only requirements that all models share are considered. Call this after doubt_untested().
  [[nodiscard]] const Need* lack() const { return gaps_.first(); }
  /// Returns a message such as "line 9 is truncated and was skipped" if finish() skipped the last line. Otherwise the result is empty.
  [[nodiscard]] const std::string& cut_off() const { return cut_off_; }

  [[nodiscard]] std::span<const Standing> standings() const { return standings_; }
  [[nodiscard]] std::uint64_t lines() const { return lines_; }
  [[nodiscard]] std::uint64_t operations() const { return operations_; }
  [[nodiscard]] std::size_t operations_held() const { return text_.operations(); }
  /// The number of bytes of the recording that were consumed, counting only complete lines.
  [[nodiscard]] std::uint64_t position() const { return position_; }
  /// After resume(), returns the checkpoint's digest of the recording (see save()). Empty if the checkpoint has none.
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
    std::size_t lines = 0;  ///< the number of lines of text_ that are checked
    Time next_call;         ///< a lower bound on future call times; only earlier responses can be checked yet
    bool ended = false;     ///< true if the recording has ended
    /// The (key, value) pairs that the stored lines write. They show whether a read's value is written later or never. Set only if the
    /// recording has ended and a model is violated.
    std::unordered_set<std::uint64_t> written;
  };

  /// Operations from the archive that have the values of some reads.
  struct ArchivedSources {
    RecordedText text;
    bool are_all = true;  ///< false if other dropped updates may have written those values
  };

  void add_line(std::string_view line);
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(bool ended, Backlog backlog);
  [[nodiscard]] Time next_call(const History& history, Backlog backlog) const;
  [[nodiscard]] std::size_t lines_to_judge(bool ended) const;
  [[nodiscard]] std::optional<InputError> refusal(const History& history) const;
  static void make_unknown(Standing& standing, std::uint64_t line, std::string why);
  [[nodiscard]] bool is_interrupted() const { return settings_.limits.interrupted != nullptr && settings_.limits.interrupted->load(); }
  void give_up_if_interrupted();

  // This group of functions selects the operations that can already be checked, and checks them.
  [[nodiscard]] static bool answer_open(const History& history, OpId op, const Moment& moment);
  [[nodiscard]] std::vector<bool> left_out(const BaseRelations& relations, const Moment& moment, const Model& model) const;
  [[nodiscard]] std::vector<Verdict> verdicts(const History& history, const Moment& moment, std::span<const Model* const> models) const;
  [[nodiscard]] std::vector<Standing*> violated(const History& history, const Moment& moment);
  [[nodiscard]] static SubHistory first_lines(const RecordedText& text, const History& history, std::size_t lines, const Model& model,
                                              const Moment& moment);
  [[nodiscard]] std::size_t first_violated_line(const History& history, const Model& model, const Moment& moment) const;
  [[nodiscard]] SubHistory judged_part(const RecordedText& text, const History& history, std::size_t lines, const Model& model,
                                       const Moment& moment) const;

  // Reporting (reporting.cpp). `held` is the history of text_. The results of the reported operations become unknown in text_.
  void report_first(const History& held, std::span<Standing* const> broken, const Moment& moment);
  /// Returns false if no read is anomalous before the first violation by updates alone.
  [[nodiscard]] bool report_reads(const History& held, std::span<Standing* const> broken, const Moment& moment);
  [[nodiscard]] std::vector<OpId> report_reads_of(Standing& standing, const History& held, const Moment& moment);
  [[nodiscard]] std::size_t lines_with_consistent_updates(const History& held, const Model& model, const Moment& moment) const;
  void report(Standing& standing, std::size_t line, Violation violation);

  // Explaining (explained.cpp).
  [[nodiscard]] Violation explained(const History& held, const Model& model, std::size_t line, const Moment& moment) const;
  /// `part` and `reads` are of text_, and the reads are those that will be explained.
  [[nodiscard]] std::function<Violation(const AnomalousOperation&)> explainer(const SubHistory& part, const Model& model,
                                                                              std::span<const AnomalousOperation> reads,
                                                                              const Moment& moment) const;
  [[nodiscard]] ArchivedSources archived_sources(const History& history, std::span<const OpId> readers) const;

  // Dropping (room.cpp).
  void drop(const History& history, const Moment& moment);
  [[nodiscard]] std::vector<bool> fitting(const History& history, std::vector<bool> open);
  [[nodiscard]] std::size_t bytes_of(const std::vector<bool>& operations) const;
  void keep(const std::vector<bool>& operations);  ///< drops all others

  Settings settings_;
  std::vector<Standing> standings_;
  std::string saved_digest_, cut_off_;
  Gaps gaps_;                                        ///< what the recording so far is missing for a meaningful test
  std::string partial_;                              ///< an incomplete last line
  RecordedText text_;                                ///< the lines kept in memory
  std::size_t judged_lines_ = 0, judged_bytes_ = 0;  ///< the part of text_ that was checked
  std::size_t batch_bytes_;                          ///< this much new text is worth a check
  std::vector<Violation> found_;                     ///< for judge() to return
  std::uint64_t tidied_at_ = 0;                      ///< position_ when memory was last released
  std::uint64_t lines_ = 0, operations_ = 0, position_ = 0;
  Time horizon_ = std::numeric_limits<Time>::min();  ///< operations called before this time may have been dropped
  bool ends_dropped_ = false;                        ///< true if a running operation was dropped, so its result cannot be checked
  /// True once the memory limit has forced Clio to drop operations that a verdict may depend on. `real_time_limited_` is for linearizable,
  /// and `others_limited_` is for the other models.
  bool real_time_limited_ = false, others_limited_ = false;
  DroppedValues dropped_;  ///< the values of the writes that were dropped because of the memory limit
  /// A copy of text_ from before some operations were dropped. It serves only to explain reads of values that were overwritten long ago.
  struct Archived {
    RecordedText text;
    std::vector<bool> gone;  ///< for each operation of `text`, true if it was dropped right after this copy was made
  };
  std::deque<Archived> archive_;
  bool archive_whole_ = true;
};

}  // namespace clio::watch
