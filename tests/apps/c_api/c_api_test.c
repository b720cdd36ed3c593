/* The C interface: what each function answers, also to nonsense, and from several threads at once. */

#include <clio.h>
#include <pthread.h> /* and not <threads.h>: the thread sanitizer of GCC 12 does not see C11's threads begin */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define THREADS 4
#define CHECKS 20

static int failures = 0;

#define EXPECT(condition)                                              \
  do {                                                                 \
    if (!(condition)) {                                                \
      fprintf(stderr, "line %d: %s does not hold\n", __LINE__, #condition); \
      ++failures;                                                      \
    }                                                                  \
  } while (0)

static int contains(const char *text, const char *part) { return text != NULL && strstr(text, part) != NULL; }

static void a_file_is_loaded_and_judged(const char *path) {
  clio_history *history = NULL;
  char *text = NULL;
  EXPECT(clio_load_file(path, NULL, &history, &text) == CLIO_OK);
  EXPECT(text == NULL);
  EXPECT(clio_history_size(history) == 3);

  EXPECT(clio_check(history, "sequential", NULL, &text) == CLIO_OK);
  EXPECT(contains(text, "\"model\":\"sequential\",\"verdict\":\"satisfied\""));
  EXPECT(!contains(text, "\"witness\""));
  clio_free_text(text);

  EXPECT(clio_check(history, "linearizable,sequential", NULL, &text) == CLIO_VIOLATED);
  EXPECT(contains(text, "\"model\":\"linearizable\",\"verdict\":\"violated\""));
  EXPECT(contains(text, "\"operations\":["));
  clio_free_text(text);

  const clio_options options = {.timeout_seconds = 10, .memory_mib = 100, .jobs = 2, .witness = 1};
  EXPECT(clio_check(history, "sequential", &options, &text) == CLIO_OK);
  EXPECT(contains(text, "\"witness\":["));
  clio_free_text(text);
  clio_free_history(history);
}

static void text_is_loaded_and_judged(void) {
  const char *text = "P1: W(x)1\nP2:        R(x)-\n";
  clio_history *history = NULL;
  char *said = NULL;
  EXPECT(clio_load_text(text, strlen(text), "lecture", &history, &said) == CLIO_OK);
  EXPECT(clio_check(history, "linearizable", NULL, &said) == CLIO_VIOLATED);
  clio_free_text(said);
  EXPECT(clio_check(history, "linearizable", NULL, NULL) == CLIO_VIOLATED);
  clio_free_history(history);

  EXPECT(clio_load_text("", 0, "native", &history, &said) == CLIO_OK);
  EXPECT(clio_history_size(history) == 0);
  EXPECT(clio_check(history, NULL, NULL, NULL) == CLIO_UNUSABLE);
  clio_allow_untested(history);
  EXPECT(clio_check(history, NULL, NULL, &said) == CLIO_OK);
  EXPECT(contains(said, "\"warnings\":["));
  clio_free_text(said);
  clio_free_history(history);
}

static void a_log_is_declared_partial(void) {
  const char *text = "P1: R(x)7 W(x)1 R(x)1\n";
  clio_history *history = NULL;
  EXPECT(clio_load_text(text, strlen(text), "lecture", &history, NULL) == CLIO_OK);
  EXPECT(clio_check(history, "sequential", NULL, NULL) == CLIO_VIOLATED);
  EXPECT(clio_declare_partial(history, "start", NULL) == CLIO_OK);
  EXPECT(clio_check(history, "sequential", NULL, NULL) == CLIO_OK);
  EXPECT(clio_declare_partial(history, "end", NULL) != CLIO_OK);
  clio_free_history(history);
}

static void mistakes_are_answered(void) {
  clio_history *history = NULL;
  char *said = NULL;
  EXPECT(clio_load_file("/no/such/file", NULL, &history, &said) == CLIO_UNUSABLE);
  EXPECT(history == NULL && said != NULL);
  clio_free_text(said);
  EXPECT(clio_load_file(NULL, NULL, &history, &said) == CLIO_UNUSABLE);
  clio_free_text(said);
  EXPECT(clio_load_file("x", NULL, NULL, NULL) == CLIO_UNUSABLE);
  EXPECT(clio_load_text(NULL, 3, NULL, &history, NULL) == CLIO_UNUSABLE);
  EXPECT(clio_load_text("x", 1, "no format", &history, &said) == CLIO_UNUSABLE);
  EXPECT(contains(said, "unknown format \"no format\""));
  clio_free_text(said);
  EXPECT(clio_load_text("{\"process\":0}\n", 14, "native", &history, &said) == CLIO_UNUSABLE);
  EXPECT(contains(said, "line 1: "));
  clio_free_text(said);

  EXPECT(clio_check(NULL, NULL, NULL, &said) == CLIO_UNUSABLE);
  EXPECT(contains(said, "\"error\":{\"line\":0,"));
  clio_free_text(said);
  EXPECT(clio_load_text("P1: W(x)1\n", 10, "lecture", &history, NULL) == CLIO_OK);
  EXPECT(clio_check(history, "sequential,magic", NULL, &said) == CLIO_UNUSABLE);
  EXPECT(contains(said, "unknown model \\\"magic\\\""));
  clio_free_text(said);
  const clio_options backwards = {.timeout_seconds = -1};
  EXPECT(clio_check(history, NULL, &backwards, &said) == CLIO_UNUSABLE);
  clio_free_text(said);
  clio_free_history(history);

  clio_free_text(NULL);
  clio_free_history(NULL);
  EXPECT(clio_history_size(NULL) == 0);
}

static void the_catalogue_is_printed(void) {
  char *said = NULL;
  EXPECT(clio_models(&said) == CLIO_OK);
  EXPECT(contains(said, "\"id\":\"linearizable\""));
  clio_free_text(said);
  EXPECT(clio_models(NULL) == CLIO_UNUSABLE);
  EXPECT(strlen(clio_version()) >= 5);
}

/* A counter whose state is its number in one byte. */
static int start_at_zero(void *context, const char *key, const char *initial, clio_outcome outcome, void *to) {
  ++*(int *)context;
  EXPECT(strcmp(key, "\"x\"") == 0 && strcmp(initial, "null") == 0);
  outcome(to, NULL, "\0", 1);
  return 0;
}
static int count(void *context, const char *state, size_t size, const char *operation, clio_outcome outcome, void *to) {
  (void)context;
  if (size != 1 || !contains(operation, "\"op\":\"next\"")) return 7;
  const char after = (char)(state[0] + 1);
  char answer[8];
  snprintf(answer, sizeof answer, "%d", after);
  outcome(to, answer, &after, 1);
  return 0;
}

static void objects_of_the_callers_are_judged(void) {
  const char *lines = "{\"process\":1,\"op\":\"next\",\"key\":\"x\",\"result\":1}\n{\"process\":1,\"op\":\"next\",\"key\":\"x\",\"result\":2}\n";
  const char *twice = "{\"process\":1,\"op\":\"next\",\"key\":\"x\",\"result\":1}\n{\"process\":2,\"op\":\"next\",\"key\":\"x\",\"result\":1}\n";
  int started = 0;
  const clio_object_functions functions = {.context = &started, .initial = start_at_zero, .step = count};
  clio_object *objects[2] = {NULL, NULL};
  char *said = NULL;
  EXPECT(clio_object_from_functions("ids", &functions, &objects[0], &said) == CLIO_OK);
  EXPECT(clio_object_from_lua("ids.lua", "function next(state) state.n = (state.n or 0) + 1 return state.n end", &objects[1], &said) == CLIO_OK);
  for (int i = 0; i < 2; ++i) {
    clio_history *history = NULL;
    EXPECT(clio_load_text_of(objects[i], lines, strlen(lines), "native", &history, &said) == CLIO_OK);
    EXPECT(clio_check(history, "sequential", NULL, &said) == CLIO_OK);
    clio_free_text(said);
    clio_free_history(history);
    EXPECT(clio_load_text_of(objects[i], twice, strlen(twice), "native", &history, &said) == CLIO_OK);
    clio_free_object(objects[i]);
    EXPECT(clio_check(history, "sequential", NULL, &said) == CLIO_VIOLATED);
    EXPECT(contains(said, "got 1; expected 2."));
    clio_free_text(said);
    clio_free_history(history);
  }
  EXPECT(started > 0);
  EXPECT(clio_object_from_lua("lease", NULL, &objects[0], &said) == CLIO_OK);
  clio_free_object(objects[0]);
  EXPECT(clio_object_from_lua("leese", NULL, &objects[0], &said) == CLIO_UNUSABLE && contains(said, "there is no object"));
  clio_free_text(said);
  EXPECT(clio_object_from_lua("broken.lua", "function f(", &objects[0], &said) == CLIO_UNUSABLE);
  EXPECT(objects[0] == NULL && contains(said, "broken.lua:1:"));
  clio_free_text(said);
  clio_free_object(NULL);
}

static void durations_are_given_when_a_history_is_loaded(void) {
  const char *text = "P1: W(x)1\nP2:        R(x)- R(x)1\n";
  clio_history *history = NULL;
  char *said = NULL;
  clio_reading reading = {.format = "lecture", .staleness = "3", .settled_after = "5"};
  EXPECT(clio_load_text_with(&reading, text, strlen(text), &history, &said) == CLIO_OK);
  EXPECT(clio_check(history, "bounded-staleness,eventual", NULL, &said) == CLIO_OK);
  EXPECT(contains(said, "\"bound\":{\"time\":3,") && !contains(said, "has no effect"));
  clio_free_text(said);
  EXPECT(clio_check(history, "eventual", NULL, &said) == CLIO_OK && contains(said, "--staleness has no effect"));
  clio_free_text(said);
  clio_free_history(history);
  reading.staleness = "soon";
  EXPECT(clio_load_text_with(&reading, text, strlen(text), &history, &said) == CLIO_UNUSABLE);
  EXPECT(history == NULL && contains(said, "staleness: found \"soon\""));
  clio_free_text(said);
  EXPECT(clio_load_file_with(NULL, NULL, &history, NULL) == CLIO_UNUSABLE);
}

static void *checks_of_one_thread(void *history) {
  intptr_t wrong = 0;
  for (int i = 0; i < CHECKS; ++i) {
    char *said = NULL;
    if (clio_check(history, "linearizable,sequential", NULL, &said) != CLIO_VIOLATED) ++wrong;
    clio_free_text(said);
  }
  return (void *)wrong;
}

static void several_threads_check_one_history(const char *path) {
  clio_history *history = NULL;
  EXPECT(clio_load_file(path, NULL, &history, NULL) == CLIO_OK);
  pthread_t threads[THREADS];
  for (int i = 0; i < THREADS; ++i) EXPECT(pthread_create(&threads[i], NULL, checks_of_one_thread, history) == 0);
  for (int i = 0; i < THREADS; ++i) {
    void *wrong = NULL;
    EXPECT(pthread_join(threads[i], &wrong) == 0);
    EXPECT((intptr_t)wrong == 0);
  }
  clio_free_history(history);
}

int main(int argc, char **argv) {
  if (argc != 2) return EXIT_FAILURE;
  a_file_is_loaded_and_judged(argv[1]);
  text_is_loaded_and_judged();
  a_log_is_declared_partial();
  mistakes_are_answered();
  the_catalogue_is_printed();
  objects_of_the_callers_are_judged();
  durations_are_given_when_a_history_is_loaded();
  several_threads_check_one_history(argv[1]);
  if (failures == 0) puts("the C interface does what clio.h says");
  return failures == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
