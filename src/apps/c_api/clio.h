#ifndef CLIO_H
#define CLIO_H

/*
 * Clio from any language: load a history, judge it, read the verdict as JSON, free what was handed out.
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
 * No function throws, aborts on bad input, or keeps state between calls. A history never changes: any number of threads may check it at once, until
 * one of them frees it. Text is UTF-8 and ends with a zero byte; whatever a function hands out as text is freed with clio_free_text.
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

/* What a function answers; of clio_check the same numbers as the exit status of `clio check`. */
enum {
  CLIO_OK = 0,        /* loaded; every asked model holds (asking for none: every model that applies was decided) */
  CLIO_VIOLATED = 1,  /* some asked model is violated */
  CLIO_UNUSABLE = 2,  /* bad arguments, unreadable input, or an asked model that does not apply */
  CLIO_UNDECIDED = 3, /* undecided within the limits, and nothing violated */
  CLIO_INTERNAL = 4   /* an error of Clio's own */
};

typedef struct clio_history clio_history;

/* Limits of one clio_check. Zero-initialise it: 0 stands for the default of each member. */
typedef struct clio_options {
  double timeout_seconds;       /* for each model; default: none */
  size_t memory_mib;            /* of search tables; default: until the process uses three quarters of the memory */
  unsigned jobs;                /* threads; default: 1 */
  int witness;                  /* not 0: also the orders that prove satisfied models */
} clio_options;

/* "0.6.0": a constant, not to be freed. */
CLIO_API const char *clio_version(void);

/*
 * Reads a history: of a file, or of text in memory (which is copied as far as needed). `format` is the id of a format, as `clio check --format` takes it; NULL
 * recognises it. On CLIO_OK *history is the history and *error NULL; otherwise *history is NULL and *error says what is wrong ("line 3: ..."), for people.
 * `error` may be NULL.
 */
CLIO_API int clio_load_file(const char *path, const char *format, clio_history **history, char **error);
CLIO_API int clio_load_text(const char *text, size_t length, const char *format, clio_history **history, char **error);

/*
 * An object of the user's own: what one correct server would do with each operation (docs/objects.md). From a Lua text, whose errors `error` names, or from functions, so that a program can bring objects in its
 * own language. Where `text` is NULL, `name` is a Lua file's path or the name of an object that ships with Clio. An object may be freed once the histories are loaded that use it.
 */
typedef struct clio_object clio_object;
CLIO_API int clio_object_from_lua(const char *name, const char *text, clio_object **object, char **error);

/* Tells Clio one thing that a correct server may do: what it answers (JSON; NULL stands for null) and its state afterwards, any bytes. Equal states have equal bytes. */
typedef void (*clio_outcome)(void *to, const char *answer, const char *state, size_t state_size);
typedef struct clio_object_functions {
  void *context; /* handed to both */
  /* Tells the state before any operation by one call of outcome(to, NULL, state, size). `key` and `initial`, what the history says that the key holds, are JSON. */
  int (*initial)(void *context, const char *key, const char *initial, clio_outcome outcome, void *to);
  /* Tells all outcomes of an operation in a state: none where it cannot take effect, several where the server has a choice. `operation` is JSON: {"key":"backup","op":"acquire","process":"a"}. */
  int (*step)(void *context, const char *state, size_t state_size, const char *operation, clio_outcome outcome, void *to);
} clio_object_functions; /* Both answer 0, or anything else where they fail. With clio_options.jobs above 1 they are called by several threads at once. */
CLIO_API int clio_object_from_functions(const char *name, const clio_object_functions *functions, clio_object **object, char **error);

/* As clio_load_file and clio_load_text, but the operations are on this object. */
CLIO_API int clio_load_file_of(const clio_object *object, const char *path, const char *format, clio_history **history, char **error);
CLIO_API int clio_load_text_of(const clio_object *object, const char *text, size_t length, const char *format, clio_history **history, char **error);

/* How a history is read. Zero-initialise it: NULL stands for the default of each member. Durations are written as for `clio check`: "500ms", "250". */
typedef struct clio_reading {
  const clio_object *object;
  const char *format;
  const char *staleness;     /* the bound of bounded-staleness; default: what the history says */
  const char *settled_after; /* for eventual: reads are final that were called at least this long after the last ok update of their key had returned */
} clio_reading;

/* As clio_load_file and clio_load_text, with these options. `reading` may be NULL. */
CLIO_API int clio_load_file_with(const clio_reading *reading, const char *path, clio_history **history, char **error);
CLIO_API int clio_load_text_with(const clio_reading *reading, const char *text, size_t length, clio_history **history, char **error);

/* Declares that the history's versions order the updates of each key, as `clio check --version-order` does. Returns CLIO_OK, or CLIO_UNUSABLE
 * with a message in `error` (which may be NULL) if the history cannot have a version order. The history is then unchanged. */
CLIO_API int clio_declare_version_order(clio_history *history, char **error);

/* The number of operations. */
CLIO_API size_t clio_history_size(const clio_history *history);

/*
 * Judges a history by the models of a comma-separated list; NULL or "" judges every model that applies. `options` may be NULL. *json is one JSON object,
 * as docs/schema/check.schema.json describes it, also where the answer is CLIO_UNUSABLE or CLIO_INTERNAL (then with the member "error").
 */
CLIO_API int clio_check(const clio_history *history, const char *models, const clio_options *options, char **json);

/* The model table, what implies what, and the closed lists of anomalies and relations, as `clio models --json` prints them. */
CLIO_API int clio_models(char **json);

/* All take NULL. */
CLIO_API void clio_free_text(char *text);
CLIO_API void clio_free_object(clio_object *object);
CLIO_API void clio_free_history(clio_history *history);

#ifdef __cplusplus
}
#endif

#endif
