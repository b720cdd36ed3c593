package example

import (
	"sync"
	"testing"

	"clio"
)

func TestStoreIsLinearizable(t *testing.T) {
	var store sync.Map // replace with your store's client
	var clients sync.WaitGroup
	recorder := &clio.Recorder{}
	for client := 0; client < 4; client++ {
		clients.Add(1)
		go func(client int) {
			defer clients.Done()
			for value := client; value < 400; value += 4 {
				write := recorder.Invoke(client, "write", "x", value) // before the request is sent
				store.Store("x", value)
				write.Ok() // after the response has arrived; Unknown() after a timeout

				read := recorder.Invoke(client, "read", "x")
				found, _ := store.Load("x")
				read.Ok(found)
			}
		}(client)
	}
	clients.Wait()
	clio.Require(t, recorder, "linearizable")
}
