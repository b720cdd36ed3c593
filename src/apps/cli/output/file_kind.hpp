#pragma once

#include <span>
#include <string>
#include <string_view>

namespace clio {

/// The kinds of files that Clio can regenerate. When Clio writes such a file, it overwrites an existing file only if that file is of the
/// same kind.
enum class Derived {
  page,
  graph,
  junit,
  certificate,
  svg,
  tikz,
  charts,
  drawing,
  trace,
  verdicts,
  anomalies,
  recorded,
  capture,
  coverage,
  scenario,
  validity
};

/// How messages refer to a kind of derived file, and the file names that are usual for that kind.
struct DerivedNames {
  std::string_view title;                        ///< the kind's name in messages, such as "an HTML page"
  std::string_view example;                      ///< "report.html"
  std::span<const std::string_view> extensions;  ///< ".html"
};
[[nodiscard]] const DerivedNames& names_of(Derived kind);

/// Returns the first kilobytes of a file. Empty for a pipe, a directory or an empty file.
[[nodiscard]] std::string beginning_of(const std::string& path);
/// True if the file at `path`, which starts with `beginning`, is of this kind. Usually only the content matters. For a drawing in lecture
/// notation, the file name matters too, because a history can have the same content.
[[nodiscard]] bool is_derived(Derived kind, std::string_view path, std::string_view beginning);
/// Describes the content for messages: "an HTML page", "a history (native)", "text", "binary data". The file must not be empty.
[[nodiscard]] std::string what_it_holds(std::string_view path, std::string_view beginning);
/// True if the file looks like a history, even if it is malformed.
[[nodiscard]] bool holds_history(std::string_view path, std::string_view beginning);

}  // namespace clio
