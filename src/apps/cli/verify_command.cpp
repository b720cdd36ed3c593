// clio verify: whether a certificate proves its verdict, by the verifier that shares nothing with what found the verdict.

#include <optional>
#include <ostream>
#include <utility>

#include "adapters/input/input_text.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/table/doubts.hpp"
#include "src/analysis/certificate/migration.hpp"
#include "src/apps/cli/command.hpp"
#include "src/apps/cli/options.hpp"
#include "src/analysis/report/text.hpp"
#include "src/analysis/verify/verify.hpp"

namespace clio {
namespace {

constexpr const char* kVerifyFooter = R"(Examples:
  clio check -m sequential --certificate why.cert history.jsonl   write a certificate
  clio verify why.cert history.jsonl                              check it

Exit status:
  0  the certificate proves its verdict, whether that is "satisfied" or "violated"
  1  the certificate does not prove its verdict
  2  bad usage or unreadable input
  3  out of memory
  4  internal error)";

class VerifyCommand final : public Command {
 public:
  explicit VerifyCommand(CLI::App& program) {
    CLI::App& command = *program.add_subcommand("verify", "Check that a certificate proves its verdict about a history");
    command.add_option("CERTIFICATE", certificate_, "A file that 'clio check --certificate' wrote")->type_name("")->required();
    command.add_option("HISTORY", history_, "The history, or - for standard input. Pass the same input options, such as --format, that were used to create the certificate")->type_name("")->required();
    colour_.add(command);
    input_.add_reading(command);
    command.footer(kVerifyFooter);
  }

  ExitStatus run(Console& console) override {
    const Palette palette = colour_.palette(console);
    const Format* format = input_.format();
    ReadOptions reading = input_.read_options();
    std::vector<table::Doubt> doubts;  // weighing them would need the engines
    reading.doubts = &doubts;
    const Result<InputText, InputError> certificate = InputText::file(certificate_);
    if (!certificate) return unusable(certificate_, certificate.error(), console);
    const auto loaded = load(history_, format, reading);
    if (!loaded) return unusable(history_, loaded.error().front(), console);
    verify::Answer answer = verify::verify(loaded->history, certificate->text());
    const bool report = loaded->format == format_named("etcd") && loaded->history.header().user == shipped_object("etcd-mvcc");
    if (report && answer.outcome == verify::Ruling::refused) {
      if (auto earlier = accepted_on_plain_etcd(certificate->text(), *loaded->format, std::move(reading))) answer = *std::move(earlier);
    }
    if (answer.outcome == verify::Ruling::refused) answer = certificate::migrated(loaded->history, certificate->text(), std::move(answer));
    const InputError where{.line = answer.line, .message = answer.message};
    switch (answer.outcome) {
      case verify::Ruling::accepted: console.out << palette.good("accepted") << ": " << answer.message << '\n'; return ExitStatus::holds;
      case verify::Ruling::refused: console.out << palette.bad("refused") << ": " << error_text(certificate_, where) << '\n'; return ExitStatus::violated;
      case verify::Ruling::unreadable: return unusable(certificate_, where, console);
    }
    return ExitStatus::internal;
  }

 private:
  /// Earlier versions read etcd's reports for the object etcd, and their certificates name that history. The reader still makes it for a
  /// copy of the script.
  [[nodiscard]] std::optional<verify::Answer> accepted_on_plain_etcd(std::string_view certificate, const Format& format,
                                                                     ReadOptions reading) const {
    reading.object = lua_object("etcd.lua", shipped_object("etcd")->source()).value();
    const auto loaded = load(history_, &format, reading);
    if (!loaded) return std::nullopt;
    verify::Answer answer = verify::verify(loaded->history, certificate);
    if (answer.outcome != verify::Ruling::accepted) return std::nullopt;
    answer.message += "\nThe certificate uses the object type 'etcd', which does not check versions, compactions, keys-only reads "
                      "or reads at old revisions. 'clio check' now uses 'etcd-mvcc', which checks all of these.";
    return answer;
  }

  static ExitStatus unusable(const std::string& path, const InputError& error, Console& console) {
    console.err << error_text(path, error) << '\n';
    return ExitStatus::unusable;
  }

  InputOptions input_;
  ColourOption colour_;
  std::string certificate_, history_;
};

}  // namespace

std::unique_ptr<Command> add_verify(CLI::App& program) { return std::make_unique<VerifyCommand>(program); }

}  // namespace clio
