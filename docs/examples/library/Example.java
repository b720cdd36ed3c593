class Example {
    public static void main(String[] args) throws Exception {
        java.nio.file.Files.writeString(java.nio.file.Path.of("history.jsonl"), """
            {"process":1,"op":"write","key":"x","value":5,"call":0,"return":10}
            {"process":2,"op":"read","key":"x","value":null,"call":20,"return":30}""");
        var clio = new ProcessBuilder("clio", "check", "-m", "linearizable", "history.jsonl").redirectErrorStream(true).start();
        var explanation = new String(clio.getInputStream().readAllBytes(), "UTF-8");
        if (clio.waitFor() != 0) throw new AssertionError(explanation);
    }
}
