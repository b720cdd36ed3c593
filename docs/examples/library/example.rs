fn main() -> std::io::Result<()> {
    let write = r#"{"process":1,"op":"write","key":"x","value":5,"call":0,"return":10}"#;
    let read = r#"{"process":2,"op":"read","key":"x","value":null,"call":20,"return":30}"#;
    std::fs::write("history.jsonl", format!("{write}\n{read}\n"))?;

    let clio = std::process::Command::new("clio").args(["check", "-m", "linearizable", "history.jsonl"]).output()?;
    let explanation = [clio.stdout, clio.stderr].concat();
    assert!(clio.status.success(), "{}", String::from_utf8_lossy(&explanation));
    Ok(())
}
