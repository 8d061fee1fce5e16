// Your Raft node. Test it with:
//
//	go build -o raft raft.go
//	switchyard test --challenge raft-1 --bin ./raft
//
// Keep all state in Node: one process serves all nodes, so a global would be shared.
//
// You can call:
//
//	send(to, message)
//	setTimer(name, minMs, maxMs)   name is "election" or "heartbeat"
//	cancelTimer(name)
//	save(value)                    survives a restart
//	logf(format, values...)        is shown with its step
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"runtime"
)

// Node is the state of one node. It is kept as JSON between calls, so the name of a field that you
// add must begin with a capital letter. Go visits a map in a random order, so loop over Peers.
type Node struct {
	ID          string         `json:"id"`    // a name such as "n1"
	Peers       []string       `json:"peers"` // the other nodes
	Term        int            `json:"term"`
	Role        string         `json:"role"`
	VotedFor    Vote           `json:"votedFor"` // Vote(name), or ""
	Log         Entries        `json:"log"`      // entry i is Log[i-1]
	CommitIndex int            `json:"commitIndex"`
	NextIndex   map[string]int `json:"nextIndex,omitempty"`
	MatchIndex  map[string]int `json:"matchIndex,omitempty"`
}

// Entry is an entry of a log. Its command is nil for a no-op.
type Entry struct {
	Term    int  `json:"term"`
	Command *int `json:"command"`
}

// Message has the fields of all four types of message. You may add more.
type Message struct {
	Type string `json:"type"`
	Term int    `json:"term"`

	// RequestVote
	CandidateID  string `json:"candidateId,omitempty"`
	LastLogIndex int    `json:"lastLogIndex"`
	LastLogTerm  int    `json:"lastLogTerm"`

	// RequestVoteReply
	VoteGranted bool `json:"voteGranted"`

	// AppendEntries
	LeaderID     string  `json:"leaderId,omitempty"`
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      Entries `json:"entries"`
	LeaderCommit int     `json:"leaderCommit"`

	// AppendEntriesReply
	Success bool `json:"success"`
}

// Saved is what survives a restart. Add its fields in stage 3.
type Saved struct {
}

// start starts the node. saved is nil at the first start.
func start(node *Node, saved *Saved) {
	node.Term = 0
	node.Role = "follower"
	node.VotedFor = ""
	node.Log = nil
	node.CommitIndex = 0
}

func onTimer(node *Node, name string) {
}

func onMessage(node *Node, from string, message Message) {
}

// onCommand is called only on a leader, from stage 2.
func onCommand(node *Node, command int) {
}

// The rest of this file talks to Switchyard. You need not change it.

// What the current handler has done. Each value is encoded at once, so later changes do not reach it.
var (
	effects   []json.RawMessage
	printed   []string
	lastSaved json.RawMessage
)

func send(to string, message Message) {
	addEffect("send", to, message)
}

func setTimer(name string, minMs, maxMs int) {
	addEffect("setTimer", name, minMs, maxMs)
}

func cancelTimer(name string) {
	addEffect("cancelTimer", name)
}

func save(value Saved) {
	lastSaved = encode(value)
}

func logf(format string, values ...any) {
	text := fmt.Sprintf(format, values...)
	printed = append(printed, text)
	addEffect("log", text)
}

func addEffect(parts ...any) {
	effects = append(effects, encode(parts))
}

// Vote is the name of a node, or "" for no vote, which is null in JSON.
type Vote string

func (name Vote) MarshalJSON() ([]byte, error) {
	if name == "" {
		return []byte("null"), nil
	}
	return json.Marshal(string(name))
}

// Entries is a list of entries, which is an array in JSON even if it is nil.
type Entries []Entry

func (entries Entries) MarshalJSON() ([]byte, error) {
	return json.Marshal(append([]Entry{}, entries...))
}

func encode(value any) json.RawMessage {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return text
}

func decode[T any](text []byte) T {
	var value T
	if err := json.Unmarshal(text, &value); err != nil {
		panic(err)
	}
	return value
}

// answer calls the handler that the request names, and returns [node, saved, effects].
func answer(line []byte) (result json.RawMessage) {
	var node *Node
	defer func() {
		if cause := recover(); cause != nil {
			result = describePanic(cause, node)
		}
	}()

	effects = []json.RawMessage{}
	printed = []string{}
	lastSaved = nil
	request := decode[[]json.RawMessage](line)
	node = decode[*Node](request[1])
	switch decode[string](request[0]) {
	case "start":
		start(node, decode[*Saved](request[2]))
	case "onTimer":
		onTimer(node, decode[string](request[2]))
	case "onMessage":
		onMessage(node, decode[string](request[2]), decode[Message](request[3]))
	case "onCommand":
		onCommand(node, decode[int](request[2]))
	}
	return encode([]any{node, lastSaved, effects})
}

// describePanic returns the answer for a handler that has failed.
func describePanic(cause any, node *Node) json.RawMessage {
	fields := map[string]any{"error": fmt.Sprint("panic: ", cause), "console": printed}
	if lines := ownLines(); len(lines) > 0 {
		fields["line"] = lines[0]
		fields["callers"] = lines[1:]
	}
	if state, err := json.Marshal(node); err == nil {
		fields["node"] = string(state)
	}
	return encode(fields)
}

// ownLines returns the lines of your own code on the stack, the innermost first.
func ownLines() []int {
	address := reflect.ValueOf(send).Pointer()
	ownFile, firstHostLine := runtime.FuncForPC(address).FileLine(address)
	lines := []int{}
	for depth := 0; ; depth++ {
		_, file, line, ok := runtime.Caller(depth)
		if !ok {
			return lines
		}
		if file == ownFile && line < firstHostLine {
			lines = append(lines, line)
		}
	}
}

func main() {
	// Standard output is only for answers, so fmt.Println goes to standard error.
	answers := os.Stdout
	os.Stdout = os.Stderr

	requests := bufio.NewReader(os.Stdin)
	for {
		line, err := requests.ReadBytes('\n')
		if err != nil {
			return
		}
		fmt.Fprintf(answers, "%s\n", answer(line))
	}
}
