// A broadcast node that floods: a new value goes to every neighbour but its sender. Without retries, what a partition drops is
// lost. With the argument "retry", it also sends all that it has twice a second.
package main

import (
	"bufio"
	"encoding/json"
	"os"
	"slices"
	"sync"
	"time"
)

type message struct {
	Src  string
	Body struct {
		Type     string
		MsgID    int    `json:"msg_id"`
		NodeID   string `json:"node_id"`
		Topology map[string][]string
		Message  int
		Messages []int
	}
}

type body map[string]any

var (
	lock       sync.Mutex
	id         string
	neighbours []string
	seen       = []int{}
)

func send(dest string, fields body) {
	if json.NewEncoder(os.Stdout).Encode(body{"src": id, "dest": dest, "body": fields}) != nil {
		os.Exit(1)
	}
}

func gossip(values []int, except string) {
	for _, neighbour := range neighbours {
		if neighbour != except {
			send(neighbour, body{"type": "gossip", "messages": values})
		}
	}
}

func learn(value int, sender string) {
	if !slices.Contains(seen, value) {
		seen = append(seen, value)
		gossip([]int{value}, sender)
	}
}

func handle(request message) {
	lock.Lock()
	defer lock.Unlock()
	answer := body{"type": request.Body.Type + "_ok", "in_reply_to": request.Body.MsgID}
	switch request.Body.Type {
	case "init":
		id = request.Body.NodeID
	case "topology":
		neighbours = request.Body.Topology[id]
	case "broadcast":
		learn(request.Body.Message, request.Src)
	case "read":
		answer["messages"] = seen
	case "gossip":
		for _, value := range request.Body.Messages {
			learn(value, request.Src)
		}
		return
	}
	send(request.Src, answer)
}

func main() {
	if slices.Contains(os.Args, "retry") {
		go func() {
			for range time.Tick(500 * time.Millisecond) {
				lock.Lock()
				gossip(seen, "")
				lock.Unlock()
			}
		}()
	}
	for input := json.NewDecoder(bufio.NewReader(os.Stdin)); ; {
		var request message
		if input.Decode(&request) != nil {
			return
		}
		go handle(request)
	}
}
