// A small store with goroutines (see client.py). It logs what would differ between two real runs.
//
//	store ID FOLDER PORT,PORT,...
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"time"
)

var registers = map[string]string{}
var lock sync.Mutex

func serve(requests io.Reader, replies io.Writer, disk io.Writer) {
	for lines := bufio.NewScanner(requests); lines.Scan(); {
		words, reply := strings.Fields(lines.Text()), "ok"
		lock.Lock()
		if len(words) == 3 && registers[words[1]] != words[2] {
			registers[words[1]] = words[2]
			fmt.Fprintln(disk, "copy", words[1], words[2])
			log.Println(words, time.Now(), runtime.NumGoroutine())
		} else if len(words) == 2 {
			if reply = registers[words[1]]; reply == "" {
				reply = "null"
			}
		}
		lock.Unlock()
		if len(words) > 1 && words[0] != "copy" {
			fmt.Fprintln(replies, reply)
		}
	}
}

func replicate(port string) {
	for range time.Tick(100 * time.Millisecond) {
		if backup, err := net.DialTimeout("tcp", "localhost:"+port, time.Second); err == nil {
			lock.Lock()
			for key, value := range registers { // in random order
				fmt.Fprintln(backup, "copy", key, value)
			}
			lock.Unlock()
			backup.Close()
		}
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	node, ports, token := must(strconv.Atoi(os.Args[1])), strings.Split(os.Args[3], ","), make([]byte, 8)
	disk := must(os.OpenFile(os.Args[2]+"/log", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644))
	serve(disk, io.Discard, io.Discard)
	must(rand.Read(token))
	log.Println("starts", os.Getpid(), token, &node, runtime.NumCPU(), must(os.Getwd()), must(os.Hostname()), must(disk.Stat()).ModTime())
	listener := must(net.Listen("tcp", "localhost:"+ports[node]))
	for backup := 1; node == 0 && backup < len(ports); backup++ {
		go replicate(ports[backup])
	}
	go func() {
		for range time.Tick(time.Second) {
			runtime.GC()
			log.Println("synced", disk.Sync())
		}
	}()
	for {
		go func(client net.Conn) {
			defer client.Close()
			serve(client, client, disk)
		}(must(listener.Accept()))
	}
}
