#ifndef CLIO_H
#define CLIO_H

/*
 * Clio's C interface: load a history, check it, read the verdicts as JSON, and free the results.
 *
 *     clio_history *history = NULL;
 *     char *text = NULL;
 *     if (clio_load_file("run.jsonl", NULL, &history, &text) == CLIO_OK) {
 *       const int status = clio_check(history, "linearizable,causal", NULL, &text);
 *       printf("%d %s\n", status, text);
 *     } else {
 *       fprintf(stderr, "%s\n", text);
 *     }
 *     clio_free_text(text);
 *     clio_free_history(history);
 *
 * No function throws, aborts on bad input, or keeps state between calls. Checking never changes a history, so any number of threads may
 * check the same history concurrently, until it is freed. Text is UTF-8 and NUL-terminated. Use clio_free_text to free any text that a
 * function returns.
 */

#include <stddef.h>

#ifdef __cplusplus
extern "C" {
#endif

#if defined(__GNUC__)
#define CLIO_API __attribute__((visibility("default")))
#else
#define CLIO_API
#endif

/* Return codes. For clio_check, they are the same as the exit statuses of `clio check`. */
enum {
  CLIO_OK = 0,        /* success; every requested model holds (if none was requested: every model that applies was decided) */
  CLIO_VIOLATED = 1,  /* a requested model is violated */
  CLIO_UNUSABLE = 2,  /* bad arguments, unreadable input, or a requested model that does not apply */
  CLIO_UNDECIDED = 3, /* no model is violated, but a model could not be decided within the limits */
  CLIO_INTERNAL = 4   /* an internal error in Clio */
};

typedef struct clio_history clio_history;

/* The limits for one call of clio_check. Zero-initialise the struct: 0 selects the default of each member. */
typedef struct clio_options {
  double timeout_seconds;       /* the time limit for each model; default: no limit */
  size_t memory_mib;            /* the limit for search tables; default: stop when the process uses 3/4 of the available memory */
  unsigned jobs;                /* the number of threads; default: 1 */
  int witness;                  /* if not 0, the result includes an order of operations that proves each satisfied model */
} clio_options;

/* Returns the version, such as "0.7.0". The string is a constant; do not free it. */
CLIO_API const char *clio_version(void);

/*
 * Reads a history from a file or from text in memory (which is copied as needed). `format` is a format id, as for `clio check --format`;
 * pass NULL to detect the format. On CLIO_OK, *history is the history and *error is NULL. Otherwise *history is NULL and *error is a
 * human-readable message ("line 3: ..."). `error` may be NULL.
 */
CLIO_API int clio_load_file(const char *path, const char *format, clio_history **history, char **error);
CLIO_API int clio_load_text(const char *text, size_t length, const char *format, clio_history **history, char **error);

/*
 * A user-defined object specifies what a single correct server does with each operation (docs/objects.md). Create an object from a Lua
 * script, or from callbacks in your own language. An object may be freed once the histories that use it are loaded.
 *
 * For clio_object_from_lua, `text` is the script, and errors in the script are reported in `error`. If `text` is NULL, `name` is the path
 * of a Lua file or the name of an object that ships with Clio.
 */
typedef struct clio_object clio_object;
CLIO_API int clio_object_from_lua(const char *name, const char *text, clio_object **object, char **error);

/* Reports one outcome that a correct server may produce: its result (JSON; NULL means null) and its next state. A state may be any bytes,
 * but equal states must have equal bytes. */
typedef void (*clio_outcome)(void *to, const char *answer, const char *state, size_t state_size);
typedef struct clio_object_functions {
  void *context; /* passed to both callbacks */
  /* Reports the initial state by calling outcome(to, NULL, state, size) once. `key` and `initial` are JSON; `initial` is the key's initial
   * value according to the history. */
  int (*initial)(void *context, const char *key, const char *initial, clio_outcome outcome, void *to);
  /* Calls `outcome` once for each possible outcome of `operation` in `state`. There is no outcome if the operation cannot take effect,
   * and there are several if the server has a choice. `operation` is JSON: {"key":"backup","op":"acquire","process":"a"}. */
  int (*step)(void *context, const char *state, size_t state_size, const char *operation, clio_outcome outcome, void *to);
} clio_object_functions; /* Both callbacks return 0 on success. If clio_options.jobs is above 1, several threads call them at once. */
CLIO_API int clio_object_from_functions(const char *name, const clio_object_functions *functions, clio_object **object, char **error);

/* Like clio_load_file and clio_load_text, but for a history whose operations act on the user-defined `object`. */
CLIO_API int clio_load_file_of(const clio_object *object, const char *path, const char *format, clio_history **history, char **error);
CLIO_API int clio_load_text_of(const clio_object *object, const char *text, size_t length, const char *format, clio_history **history, char **error);

/* Options for reading a history. Zero-initialise the struct: NULL selects the default of each member. Durations are written as for
 * `clio check`: "500ms", "250". */
typedef struct clio_reading {
  const clio_object *object;
  const char *format;
  const char *staleness;     /* the bound for bounded-staleness; default: the bound in the history */
  const char *settled_after; /* for eventual: reads count as final if they begin this long or more after the key's last ok update ends */
} clio_reading;

/* Like clio_load_file and clio_load_text, but with the options in `reading`, which may be NULL. */
CLIO_API int clio_load_file_with(const clio_reading *reading, const char *path, clio_history **history, char **error);
CLIO_API int clio_load_text_with(const clio_reading *reading, const char *text, size_t length, clio_history **history, char **error);

/* Declares that the history's versions order the updates of each key, as `clio check --version-order` does. Returns CLIO_OK on
 * success. If the history cannot have a version order, leaves the history unchanged and returns CLIO_UNUSABLE with a message in `error`
 * (which may be NULL). */
CLIO_API int clio_declare_version_order(clio_history *history, char **error);

/* Declares what the log lacks, as `clio check --partial` does: "start" or "writes". NULL declares it complete. Returns like
 * clio_declare_version_order. */
CLIO_API int clio_declare_partial(clio_history *history, const char *lacks, char **error);

/* Lets the history satisfy a model that it could not have violated, as `clio check --allow-untested` does. Otherwise the verdict is
 * unknown if, for example, no operation returned a result. */
CLIO_API void clio_allow_untested(clio_history *history);

/* The number of operations. */
CLIO_API size_t clio_history_size(const clio_history *history);

/*
 * Checks a history against a comma-separated list of models; NULL or "" checks every model that applies. `options` may be NULL. *json
 * receives one JSON object, as described by docs/schema/check.schema.json. If the function returns CLIO_UNUSABLE or CLIO_INTERNAL, that
 * object has the field "error".
 */
CLIO_API int clio_check(const clio_history *history, const char *models, const clio_options *options, char **json);

/* Sets *json to the output of `clio models --json`: the models, the implications between them, and all anomalies and relations. */
CLIO_API int clio_models(char **json);

/* These functions accept NULL. */
CLIO_API void clio_free_text(char *text);
CLIO_API void clio_free_object(clio_object *object);
CLIO_API void clio_free_history(clio_history *history);

#ifdef __cplusplus
}
#endif

#endif
