#pragma once

#include <functional>
#include <string>
#include <vector>

#include "src/simulator/tracer/image/root.hpp"

namespace clio::tracer {

/// Returns the interpreter and its one optional argument, as execve(2) reads them from a first line with "#!". Empty for any other file.
[[nodiscard]] std::vector<std::string> interpreter_of(const std::string& file);

/// What the real kernel must execute in order to run a program of an image. The kernel then opens no file outside the image.
class Executable {
 public:
  /// Resolves the seen path of a program, an interpreter or a loader. Throws Failure.
  using Resolver = std::function<Root::Resolved(const std::string& path)>;

  /// `links` is a real directory for a temporary link. Throws Failure with the errno of execve(2).
  Executable(Root& root, const std::string& name, const Resolver& resolve, const std::string& links);
  ~Executable();
  Executable(const Executable&) = delete;
  Executable& operator=(const Executable&) = delete;

  /// The real path to pass to execve(2). Its last component becomes the name of the process.
  [[nodiscard]] const std::string& path() const { return path_; }
  /// For a script: the words that replace the first argument, which are the interpreter, its option and the script. Otherwise empty.
  [[nodiscard]] const std::vector<std::string>& first_arguments() const { return first_arguments_; }

 private:
  std::string path_;
  std::vector<std::string> first_arguments_;
};

/// Returns a real path with leading slashes that give it a fixed length. The length decides where the stack of a new program begins.
[[nodiscard]] std::string padded_path(std::string real);

}  // namespace clio::tracer
