#pragma once

#include <sys/types.h>

#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include "src/apps/cli/command.hpp"
#include "src/apps/cli/output/file_kind.hpp"

namespace clio {

/// A file that appears under its name only when it is complete. Until commit() it has no name at all, so that nothing is left of it whatever ends the program. What it
/// replaces keeps its mode and, where possible, its owner; a link stays, and what it points to is replaced; a device or a pipe is written directly. "-" is standard output.
/// Throws UsageError where it cannot be written.
class OutputFile {
 public:
  OutputFile(std::string path, std::ostream& standard_output);
  ~OutputFile();
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  [[nodiscard]] std::ostream& stream();
  void commit();

 private:
  class Buffer;

  std::string path_, target_;  ///< as it was given; what is replaced, empty where it is written directly
  std::ostream& standard_output_;
  std::unique_ptr<Buffer> buffer_;  ///< null: standard output
  std::ostream file_;
};

/// One output of a command.
struct Output {
  std::string option;                        ///< that names it: "--report"
  std::string path;
  std::optional<Derived> kind = std::nullopt;  ///< it replaces only empty files and files of this kind; without one, whatever is there
};

/// The files that one command writes, none of which is what it reads, or another one of them.
///
///     Outputs outputs(console, {"orders.jsonl"});
///     OutputFile& page = outputs.open({"--report", "page.html", Derived::page});
class Outputs {
 public:
  /// `inputs`: the files and folders that the command reads.
  Outputs(Console& console, std::vector<std::string> inputs) : console_(console), inputs_(std::move(inputs)) { std::erase(inputs_, ""); }

  /// Throws UsageError, with what was probably meant, where the file would destroy something. The answer lives as long as this.
  OutputFile& open(const Output& output);

 private:
  Console& console_;
  std::vector<std::string> inputs_;
  std::vector<Output> opened_;
  std::vector<std::unique_ptr<OutputFile>> files_;
};

}  // namespace clio
