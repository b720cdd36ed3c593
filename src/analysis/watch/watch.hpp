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
  std::vector<const Model*> models;              ///< of can_watch()
  bool keep_going = false;                       ///< after a violation: the answer that completed it is taken as unknown from then on
  std::size_t text_max = std::size_t{64} << 20;  ///< bytes of lines held at a time, old and new; memory is a multiple of that
  std::size_t late_operations = 1000;            ///< so many lines may an invocation stand behind younger ones
  Limits limits;                                 ///< of each judgement
  std::shared_ptr<const UserObject> object;      ///< what the operations are on; null: what the header says
};

/// Whether violations of a model can be certain before the recording ends.
[[nodiscard]] bool can_watch(const Model& model);

/// What is known of a model so far.
struct Standing {
  const Model* model = nullptr;
  std::uint64_t violations = 0;
  std::uint64_t unknown_from = 0;  ///< the line from which on "satisfied" cannot be said any more; 0: it can
  std::string why;                 ///< it cannot
  bool judged = true;              ///< false: violations are not looked for any more either

  [[nodiscard]] Answer answer() const {
    return violations != 0 ? Answer::violated : unknown_from != 0 ? Answer::unknown : Answer::satisfied;
  }
};

/// A violation: the line that completed it, and a judgement of the few operations that prove it, with their ids and lines in the recording.
struct Violation {
  std::uint64_t line = 0;
  Judgement judgement;
};

/// Whether more of the recording has been written than was fed.
enum class Backlog : std::uint8_t { none, some };

/// Judges a recording while it is written.
///
///     Watch watch({.models = {&kLinearizable}});
///     watch.feed(piece);                                                    // cut anywhere
///     const std::vector<Violation> violations = watch.judge().value();
///
/// Holds the lines that may still matter and judges them with check(), so its answers are those of check() on the whole recording, or
/// unknown. Lines go when nothing later can concern them (needed_later()), or when there is no room for them; then the models that they may
/// concern are unknown from there on, but violations among what is held are still certain (close()). Which operation completes a violation
/// does not depend on the pieces.
class Watch {
 public:
  explicit Watch(Settings settings);

  void feed(std::string_view piece);
  /// Whether it is worth judging although more is there to be fed: else what is old would be judged again for little.
  [[nodiscard]] bool due() const;
  [[nodiscard]] bool anything_new() const { return text_.lines() > judged_lines_; }

  /// Every violation that is certain now and was not before, in the order of their lines; without keep_going only those of the first such
  /// line. The error says what is wrong with the recording. With a backlog, answers that a late invocation in it could explain are judged
  /// later.
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(Backlog backlog = Backlog::none);
  /// The same where nothing follows any more. A recording without operations is unknown.
  [[nodiscard]] Result<std::vector<Violation>, InputError> finish();
  /// Makes every model unknown from the next line on, because the rest of the recording will not be judged.
  void abandon(const std::string& why);
  /// Makes a model unknown if the recording could not have violated it. Call it after finish().
  void doubt_untested();
  /// What the recording lacks to test any model, or null. Call it after doubt_untested().
  [[nodiscard]] const Need* lack() const { return gaps_.first(); }
  /// What finish() left out of a torn last line, in words; empty: nothing.
  [[nodiscard]] const std::string& cut_off() const { return cut_off_; }

  [[nodiscard]] std::span<const Standing> standings() const { return standings_; }
  [[nodiscard]] std::uint64_t lines() const { return lines_; }
  [[nodiscard]] std::uint64_t operations() const { return operations_; }
  [[nodiscard]] std::size_t operations_held() const { return text_.operations(); }
  /// How many bytes of the recording were taken in, whole lines only.
  [[nodiscard]] std::uint64_t position() const { return position_; }
  /// The digest that was given to save(), after resume(). Empty if the checkpoint has none, as those of earlier versions.
  [[nodiscard]] const std::string& saved_digest() const { return saved_digest_; }

  /// Writes what a later run needs to go on behind position(). `digest` identifies the recording up to there. Precondition: judge() has
  /// just been called.
  void save(std::ostream& out, std::string_view digest = {}) const;
  /// Goes on where another run was; the settings have the same models. The error says what is wrong.
  [[nodiscard]] static Result<Watch, std::string> resume(Settings settings, const std::string& checkpoint);

 private:
  /// What was known when a judgement began.
  struct Moment {
    std::size_t lines = 0;                      ///< of text_: so many are judged
    Time next_call;                             ///< no later line calls an operation earlier, so what was answered before is final
    bool ended = false;                         ///< nothing follows
    std::unordered_set<std::uint64_t> written;  ///< values of keys, where it has ended and something is violated
  };

  void add_line(std::string_view line);
  [[nodiscard]] Result<std::vector<Violation>, InputError> judge(bool ended, Backlog backlog);
  [[nodiscard]] Time next_call(const History& history, Backlog backlog) const;
  [[nodiscard]] std::size_t lines_to_judge(bool ended) const;
  [[nodiscard]] std::optional<InputError> refusal(const History& history) const;
  static void make_unknown(Standing& standing, std::uint64_t line, std::string why);

  // What of a history can be judged, and how.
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
  Gaps gaps_;                                        ///< of all that was judged
  std::string partial_;                              ///< a line that has not ended
  RecordedText text_;                                ///< what is held
  std::size_t judged_lines_ = 0, judged_bytes_ = 0;  ///< of text_
  std::uint64_t tidied_at_ = 0;                      ///< position_ when memory was last given back
  std::uint64_t lines_ = 0, operations_ = 0, position_ = 0;
  Time horizon_ = std::numeric_limits<Time>::min();  ///< what was called before it may have been dropped
  bool ends_dropped_ = false;                        ///< some operation ran for so long that its end will not be judged
  bool real_time_limited_ = false,
       others_limited_ = false;  ///< whether something that may concern linearizable, or the other models, was dropped for want of room
  DroppedValues dropped_;        ///< what of that had written
  /// What no verdict needs any more, to explain reads of what was overwritten long ago.
  struct Archived {
    RecordedText text;
    std::vector<bool> gone;  ///< its operations that were dropped then; the others are held, or archived again
  };
  std::deque<Archived> archive_;
  bool archive_whole_ = true;
};

}  // namespace clio::watch
