#pragma once

#include <cstddef>
#include <functional>
#include <iosfwd>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checker/history/duration.hpp"
#include "checker/history/history.hpp"
#include "checker/limits.hpp"
#include "checker/support/padding.hpp"
#include "checker/support/result.hpp"

namespace clio {

using HistoryOrErrors = Result<History, std::vector<InputError>>;

class Rereading;
struct Model;
struct UserCommand;
namespace table {
struct Doubt;
class JoinedRows;
}  // namespace table

/// What a format leaves open, as options; each has the format's usual meaning as its default.
struct ReadOptions {
  std::size_t errors_max = 1;  ///< stop after so many errors; 0: find all
  unsigned jobs = 1;           ///< threads a reader may use
  std::size_t bytes_a_thread = std::size_t{2} << 20;  ///< of text, positive; less is not worth one
  std::optional<Value> initial;                          ///< overrides what keys hold before any write
  enum class ReadNil { unknown, initial };
  std::optional<ReadNil> read_nil;                       ///< Jepsen and Knossos: what an ok read of nil says
  enum class FailCas { mismatch, none };
  std::optional<FailCas> fail_cas;                       ///< Jepsen: an observed mismatch, or a cas that did not happen
  Progress* progress = nullptr;                          ///< borrowed; readers of what can be huge say there how many bytes of the text they have read
  std::shared_ptr<const void> text_owner = nullptr;      ///< what keeps the text in place for as long as it is held; null: it stays for the call
  /// Tables, JSON and events: by Clio's word the file's word. Clio's words are fields (the native format's; result, type, time, error, ignore), operations (read, write, ...)
  /// and outcomes (ok, fail, unknown, invoke). Several words of the file are separated by line breaks.
  std::map<std::string, std::string> columns;
  std::shared_ptr<const UserObject> object = nullptr;    ///< what the operations are on, whatever the file says; null: that
  std::function<bool(const Value& key)> wanted_key = nullptr;  ///< operations on other keys are left out, and the others keep their ids; null: none is
  std::string file;                                      ///< the text's path, for messages that say what to type; load() sets it
  std::string* read_as = nullptr;                        ///< borrowed; readers of tables put there what Loaded::read_as says; load() sets it
  std::optional<Duration> staleness = std::nullopt;      ///< overrides the history's bound for bounded-staleness
  std::optional<Duration> settled_after = std::nullopt;  ///< marks as final the reads that were called so long after the last ok update of their key had returned
  Rereading* rereading = nullptr;                        ///< borrowed; tries a mapping before a message suggests it; load() and read_text() set it
  /// The question that the history is read for.
  struct Asked {
    std::vector<const Model*> models;  ///< empty: all that apply
    Limits limits;
    std::function<std::optional<History>(const History&)> part;  ///< what is judged; null or nothing: the whole
    bool forbids_future_reads;
    bool explains;  ///< doubtful operations may be made unknown, so that no explanation rests on them
  };
  /// A table is refused if an unknown word has an evident meaning that changes a verdict. With this, only these verdicts count, and a note names any other word that they rest on.
  std::optional<Asked> asked = std::nullopt;
  std::vector<table::Doubt>* doubts = nullptr;           ///< borrowed; if set, unknown words are only listed there
  std::optional<Object> built_in = std::nullopt;         ///< for readers of tables; load() and read_text() set it if `object` names a built-in one
  bool is_for_a_gate = false;                            ///< advice shows the JSON of a gate's subject instead of a command line
  bool version_order = false;                            ///< declares Header::version_order, whatever the file says
  std::shared_ptr<const UserCommand> command = nullptr;  ///< what the user ran; the commands that messages suggest repeat its options
  /// Without this, load() and load_bytes() add the note `no-reads` to a log in which no operation returned a result, and check() and classify() then
  /// answer unknown instead of satisfied. A caller that sets `asked` applies that rule itself.
  bool allow_untested = false;
  table::JoinedRows* joined_rows = nullptr;              ///< borrowed; makes the tables of one run follow the same rules
  std::optional<Partial> partial = std::nullopt;         ///< declares Header::partial, whatever the file says; Partial::nothing declares the log complete
};

/// Begins each option in the message of a rejection. Any other line break in a message comes from the user's file.
inline constexpr std::string_view kChoiceBegin = "\n  - ";

/// What a writer may leave out.
struct WriteOptions {
  bool lossy = false;  ///< write what the format can hold and drop the rest
};

/// One file of a history that is a folder of them.
struct SessionFile {
  Value session;          ///< its process
  std::string name;       ///< of the file, for messages
  std::string_view text;  ///< padded as all text
};

/// A file format: how to know it, read it and write it. Readers are handed text that stays in place for the call, followed by at least
/// kPaddingBytes readable bytes.
struct Format {
  std::string_view id;     ///< for --format, --from, --to
  std::string_view title;
  std::span<const std::string_view> extensions;
  bool (*recognises)(std::string_view beginning) = nullptr;                             ///< by content: the first few kilobytes
  HistoryOrErrors (*read)(std::string_view text, const ReadOptions& options) = nullptr;
  /// Nothing on success, otherwise everything that the format cannot hold (nothing is written then, unless `lossy`). Null: not written by Clio.
  std::vector<std::string> (*write)(const History& history, std::ostream& out, const WriteOptions& options) = nullptr;
  /// Formats whose histories are folders with a file a session; null for all others. `read` reads one such file alone. Files come in the order of their sessions.
  HistoryOrErrors (*read_folder)(std::span<const SessionFile> files, const ReadOptions& options) = nullptr;
  bool (*claims_session)(std::string_view name) = nullptr;  ///< whether a file of this name is a session's; where read_folder is
  std::string_view file_of_session = {};                    ///< where each session has a folder of its own in the history's: the name of its file in there
  bool takes_columns = false;                               ///< whether ReadOptions::columns means something to it
};

inline constexpr std::size_t kBeginningBytes = 4096;  ///< what a format is recognised by

/// All formats, in order of recognition.
[[nodiscard]] std::span<const Format> formats();
[[nodiscard]] const Format* format_named(std::string_view id);
/// By content, then by the file's extension; null if nothing fits.
[[nodiscard]] const Format* recognise(std::string_view path, std::string_view beginning);

/// Reads a text in a format. Where options.object is set its operations are on that: as the file has them, or where the format knows built-in objects only, in the words of these.
[[nodiscard]] HistoryOrErrors read_text(const Format& format, std::string_view text, const ReadOptions& options = {});

/// A file's history and how it was read.
struct Loaded {
  History history;
  const Format* format;
  std::string read_as = {};  ///< a value of --columns that reads the file in the same way; empty unless Clio mapped some of its words by itself
};

/// Reads a file (or standard input where the path is "-", or a folder that is one history): maps it into memory, recognises the format unless one is given, reads it.
[[nodiscard]] Result<Loaded, std::vector<InputError>> load(const std::string& path, const Format* format = nullptr, const ReadOptions& options = {});

/// The same of a file's bytes, where somebody else has read it. `name` tells the format where the content does not, and is what messages call it.
[[nodiscard]] Result<Loaded, std::vector<InputError>> load_bytes(const std::string& name, std::string_view bytes, const ReadOptions& options = {});

/// Every history below a path, sorted: the file itself, or of a folder and its subfolders the files whose extension a format claims, and those folders that are one history each.
/// Where a format is given: the files with its extensions or, if there is none, all files; for a format of folders, the folders with files that it claims.
[[nodiscard]] Result<std::vector<std::string>, InputError> histories_at(const std::string& path, const Format* format = nullptr);

}  // namespace clio
