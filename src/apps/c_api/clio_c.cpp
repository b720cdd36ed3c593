// The C interface: every function catches everything, checks its arguments, and hands out copies that it can free again.

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <memory>
#include <stdexcept>
#include <string>

#include "base/files/input_text.hpp"
#include "adapters/versions/declared_versions.hpp"
#include "adapters/objects/lua_object.hpp"
#include "adapters/objects/shipped.hpp"
#include "adapters/process_memory.hpp"
#include "checker/history/parts.hpp"
#include "src/apps/c_api/clio.h"
#include "src/apps/c_api/function_object.hpp"
#include "src/analysis/judgement/asynchrony.hpp"
#include "src/analysis/report/json.hpp"
#include "src/analysis/report/views_report.hpp"
#include "src/analysis/report/version.hpp"
#include "adapters/load/partial_logs.hpp"
#include "checker/history/assumed.hpp"

/// What the opaque handle points at.
struct clio_history {
  std::string path;
  clio::History history;
  clio::ReadOptions reading;
  bool allows_untested = false;
};

struct clio_object {
  std::shared_ptr<const clio::UserObject> object;
};

namespace {

/// A caller's mistake: its message reaches the caller, its answer is CLIO_UNUSABLE.
class BadArgument : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Null where memory is out: then there is no text to say so with.
char* copy_of(const std::string& text) noexcept {
  char* copy = static_cast<char*>(std::malloc(text.size() + 1));
  if (copy != nullptr) std::memcpy(copy, text.c_str(), text.size() + 1);
  return copy;
}

const clio::Format* format_of(const char* id) {
  if (id == nullptr || *id == '\0') return nullptr;
  const clio::Format* format = clio::format_named(id);
  if (format == nullptr) throw BadArgument("unknown format \"" + std::string(id) + "\"");
  return format;
}

std::vector<const clio::Model*> models_of(const char* list) {
  std::vector<const clio::Model*> models;
  std::string rest = list == nullptr ? "" : list;
  while (!rest.empty()) {
    const std::size_t comma = std::min(rest.find(','), rest.size());
    const std::string id = rest.substr(0, comma);
    const clio::Model* model = clio::model_named(id);
    if (model == nullptr) throw BadArgument("unknown model \"" + id + "\"");
    models.push_back(model);
    rest.erase(0, std::min(comma + 1, rest.size()));
  }
  return models;
}

clio::Limits limits_of(const clio_options* options) {
  clio::Limits limits;
  limits.gauge = clio::process_memory;
  limits.explain_briefly = true;
  if (options == nullptr) return limits;
  if (std::isnan(options->timeout_seconds) || options->timeout_seconds < 0) throw BadArgument("the timeout is negative or NaN");
  if (options->timeout_seconds > 0) limits.set_timeout(std::chrono::nanoseconds(static_cast<std::int64_t>(std::min(options->timeout_seconds * 1e9, 9e18))));
  limits.memory_bytes = std::min(options->memory_mib, std::numeric_limits<std::size_t>::max() >> 20) << 20;
  limits.jobs = std::clamp(options->jobs, 1u, 256u);
  return limits;
}

std::optional<clio::Duration> duration_named(const std::string& name, const char* text) {
  if (text == nullptr) return std::nullopt;
  const clio::Result<clio::Duration, std::string> duration = clio::duration_of(text);
  if (!duration) throw BadArgument(name + ": " + duration.error());
  return *duration;
}

clio::ReadOptions reading_of(const clio_reading* reading) {
  clio::ReadOptions options;
  options.asked = clio::asked_of({});
  if (reading == nullptr) return options;
  if (reading->object != nullptr) options.object = reading->object->object;
  options.staleness = duration_named("--staleness", reading->staleness);
  options.settled_after = duration_named("--settled-after", reading->settled_after);
  return options;
}

/// Runs `load`, which may throw, and hands out what it read or what was wrong.
template <class Load>
int hand_out(const std::string& path, const clio_reading* reading, clio_history** history, char** error, const Load& load) noexcept {
  if (error != nullptr) *error = nullptr;
  const auto failed = [&](int status, const std::string& message) {
    if (error != nullptr) *error = copy_of(message);
    return status;
  };
  try {
    if (history == nullptr) return failed(CLIO_UNUSABLE, "the output pointer for the history is null");
    *history = nullptr;
    const clio::ReadOptions options = reading_of(reading);
    clio::Result<clio::Loaded, std::vector<clio::InputError>> loaded = load(format_of(reading == nullptr ? nullptr : reading->format), options);
    if (!loaded) {
      const clio::InputError& first = loaded.error().front();
      return failed(CLIO_UNUSABLE, (first.line == 0 ? "" : "line " + std::to_string(first.line) + ": ") + first.message);
    }
    *history = new clio_history{path, std::move(loaded.value().history), options};
    return CLIO_OK;
  } catch (const BadArgument& bad) {
    return failed(CLIO_UNUSABLE, bad.what());
  } catch (const std::exception& failure) {
    return failed(CLIO_INTERNAL, failure.what());
  } catch (...) {
    return failed(CLIO_INTERNAL, "internal error");
  }
}

template <class Make>
int hand_out_object(clio_object** object, char** error, const Make& make) noexcept {
  if (error != nullptr) *error = nullptr;
  int status = CLIO_UNUSABLE;
  std::string message = "the output pointer for the object is null";
  try {
    if (object != nullptr) {
      *object = nullptr;
      *object = new clio_object{make()};
      return CLIO_OK;
    }
  } catch (const BadArgument& bad) {
    message = bad.what();
  } catch (const std::exception& failure) {
    status = CLIO_INTERNAL;
    message = failure.what();
  }
  if (error != nullptr) *error = copy_of(message);
  return status;
}

clio::Judgement failed_judgement(const clio_history* history) {
  clio::Judgement judgement;
  if (history != nullptr) judgement.path = history->path;
  return judgement;
}

}  // namespace

const char* clio_version(void) { return clio::kVersion; }

int clio_load_file(const char* path, const char* format, clio_history** history, char** error) { return clio_load_file_of(nullptr, path, format, history, error); }

int clio_load_text(const char* text, size_t length, const char* format, clio_history** history, char** error) {
  return clio_load_text_of(nullptr, text, length, format, history, error);
}

int clio_object_from_lua(const char* name, const char* text, clio_object** object, char** error) {
  return hand_out_object(object, error, [&]() -> std::shared_ptr<const clio::UserObject> {
    if (name == nullptr) throw BadArgument("the name is null");
    auto made = text == nullptr ? clio::object_at(name) : clio::lua_object(name, text);
    if (!made) throw BadArgument(made.error().message);
    return std::move(made).value();
  });
}

int clio_object_from_functions(const char* name, const clio_object_functions* functions, clio_object** object, char** error) {
  return hand_out_object(object, error, [&] {
    if (name == nullptr || functions == nullptr || functions->initial == nullptr || functions->step == nullptr) throw BadArgument("the name, functions, functions->initial and functions->step must not be null");
    return clio::function_object(name, *functions);
  });
}

int clio_load_file_of(const clio_object* object, const char* path, const char* format, clio_history** history, char** error) {
  const clio_reading reading{.object = object, .format = format};
  return clio_load_file_with(&reading, path, history, error);
}

int clio_load_file_with(const clio_reading* reading, const char* path, clio_history** history, char** error) {
  return hand_out(path == nullptr ? "" : path, reading, history, error, [&](const clio::Format* format, const clio::ReadOptions& options) {
    if (path == nullptr) throw BadArgument("the path is null");
    return clio::load(path, format, options);
  });
}

int clio_load_text_of(const clio_object* object, const char* text, size_t length, const char* format, clio_history** history, char** error) {
  const clio_reading reading{.object = object, .format = format};
  return clio_load_text_with(&reading, text, length, history, error);
}

int clio_load_text_with(const clio_reading* reading, const char* text, size_t length, clio_history** history, char** error) {
  return hand_out("", reading, history, error, [&](const clio::Format* known, const clio::ReadOptions& options) -> clio::Result<clio::Loaded, std::vector<clio::InputError>> {
    if (text == nullptr && length > 0) throw BadArgument("the text is null");
    const clio::Result<clio::InputText, clio::InputError> input = clio::InputText::of(text == nullptr ? std::string_view() : std::string_view(text, length));
    if (!input) return clio::Unexpected(std::vector<clio::InputError>{input.error()});
    const std::string_view whole = input->text();
    if (known == nullptr) known = clio::recognise("", whole.substr(0, clio::kBeginningBytes));
    if (known == nullptr) throw BadArgument("the format is not recognised; pass a format id");
    clio::HistoryOrErrors read = clio::read_text(*known, whole, options);
    if (!read) return clio::Unexpected(std::move(read).error());
    return clio::Loaded{.history = std::move(read).value(), .format = known};
  });
}

/// Replaces the history with what `declared_on` makes of a copy, unless that fails.
template <class Declare>
static int declare(clio_history* history, char** error, const Declare& declared_on) {
  clio_history* declared = nullptr;
  const int status = hand_out("", nullptr, &declared, error, [&](const clio::Format*, const clio::ReadOptions&) -> clio::Result<clio::Loaded, std::vector<clio::InputError>> {
    if (history == nullptr) throw BadArgument("the history is null");
    clio::History copy = clio::sub_history(history->history, clio::all_operations(history->history)).history;
    clio::HistoryOrErrors read = declared_on(std::move(copy));
    if (!read) return clio::Unexpected(std::move(read).error());
    return clio::Loaded{.history = std::move(read).value()};
  });
  if (declared != nullptr) history->history = std::move(declared->history);
  delete declared;
  return status;
}

int clio_declare_version_order(clio_history* history, char** error) {
  return declare(history, error, [](clio::History copy) { return clio::with_declared_versions(std::move(copy), {.version_order = true}); });
}

int clio_declare_partial(clio_history* history, const char* lacks, char** error) {
  return declare(history, error, [&](clio::History copy) {
    const std::optional<clio::Partial> partial = lacks == nullptr ? clio::Partial::nothing : clio::partial_named(lacks);
    if (!partial) throw BadArgument(R"(a log can lack "start" or "writes")");
    return clio::with_declared_gaps(std::move(copy), nullptr, {.partial = partial});
  });
}

void clio_allow_untested(clio_history* history) {
  if (history != nullptr) history->allows_untested = true;
}

void clio_free_object(clio_object* object) { delete object; }

size_t clio_history_size(const clio_history* history) { return history == nullptr ? 0 : history->history.size(); }

int clio_check(const clio_history* history, const char* models, const clio_options* options, char** json) {
  if (json != nullptr) *json = nullptr;
  const auto failed = [&](int status, const std::string& message) {
    try {
      clio::Judgement judgement = failed_judgement(history);
      if (status == CLIO_UNUSABLE) judgement.error = clio::InputError{.line = 0, .message = message};
      if (status == CLIO_INTERNAL) judgement.internal_error = message;
      if (json != nullptr) *json = copy_of(clio::judgement_json(judgement));
    } catch (...) {
      return static_cast<int>(CLIO_INTERNAL);
    }
    return status;
  };
  try {
    if (history == nullptr) return failed(CLIO_UNUSABLE, "the history is null");
    clio::Question question;
    question.models = models_of(models);
    question.options.limits = limits_of(options);
    question.options.witness = question.options.keep_witnesses = options != nullptr && options->witness != 0;
    question.measure_staleness = true;
    question.refuses_untested = !history->allows_untested;
    clio::Judgement judgement = clio::judge(history->path, history->history, question);
    clio::warn_of_unused_durations(judgement, history->reading);
    if (json != nullptr) {
      const bool witness = question.options.witness;
      const auto views = witness ? clio::views_of(judgement, question.options.limits) : std::vector<clio::ProcessViews>();
      *json = copy_of(clio::judgement_json(judgement, {.witness = witness}, views));
    }
    return clio::exit_status(clio::exit_status_of(judgement));
  } catch (const BadArgument& bad) {
    return failed(CLIO_UNUSABLE, bad.what());
  } catch (const std::exception& failure) {
    return failed(CLIO_INTERNAL, failure.what());
  } catch (...) {
    return failed(CLIO_INTERNAL, "internal error");
  }
}

int clio_models(char** json) {
  if (json == nullptr) return CLIO_UNUSABLE;
  *json = nullptr;
  try {
    *json = copy_of(clio::catalogue_json());
    return CLIO_OK;
  } catch (...) {
    return CLIO_INTERNAL;
  }
}

void clio_free_text(char* text) { std::free(text); }
void clio_free_history(clio_history* history) { delete history; }
