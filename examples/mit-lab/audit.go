// This file logs the RPCs of MIT's Raft lab (6.824, 6.5840) for the consensus
// playground's `headless audit`. Save it as audit.go next to raft.go, and make
// four edits:
//
//	in type Raft:       peers []*auditEnd
//	at the top of Make: audited := auditStart(peers, me, &applyCh)
//	further down:       rf.peers = audited
//	at the top of Kill: rf.auditCrash()
//
// Write nil for &applyCh if your messages number the entries from 0.
// Undo the edits before you hand in your solution.

package raft

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"os"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"sync"
)

// An auditLife is one node from one call of Make until its crash.
type auditLife struct{ node, life, cluster int }

// An auditEnd replaces a *labrpc.ClientEnd, and logs the calls through it.
type auditEnd struct {
	auditLife
	peer int
	end  auditCaller
}

type auditCaller interface {
	Call(method string, args, reply interface{}) bool
}

type auditCluster struct {
	number  int
	started map[int]bool
	end     auditCaller // Keeps the network alive, so that no other gets its address.
}

var auditState = struct {
	sync.Mutex
	calls, lives int
	clusters     map[uintptr]*auditCluster
}{clusters: map[uintptr]*auditCluster{}}

// auditStart logs a start or a restart, and returns the peers to use. It also
// replaces *applyCh with a channel that logs commits, unless applyCh is nil.
func auditStart(peers interface{}, me int, applyCh interface{}) []*auditEnd {
	list := reflect.ValueOf(peers)
	life := auditNewLife(list.Index(0).Interface().(auditCaller), me)
	ends := make([]*auditEnd, list.Len())
	for peer := range ends {
		ends[peer] = &auditEnd{life, peer, list.Index(peer).Interface().(auditCaller)}
	}
	if applyCh != nil {
		variable := reflect.ValueOf(applyCh).Elem()
		service := reflect.ValueOf(variable.Interface())
		applied := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, service.Type().Elem()), service.Cap())
		variable.Set(applied)
		go life.forward(applied, service)
	}
	return ends
}

func auditNewLife(end auditCaller, me int) auditLife {
	// All ends of one network share the channel ch.
	network := reflect.ValueOf(end).Elem().FieldByName("ch").Pointer()
	auditState.Lock()
	defer auditState.Unlock()
	cluster := auditState.clusters[network]
	if cluster == nil {
		cluster = &auditCluster{len(auditState.clusters) + 1, map[int]bool{}, end}
		auditState.clusters[network] = cluster
	}
	auditState.lives++
	life := auditLife{me, auditState.lives, cluster.number}
	if cluster.started[me] {
		life.log(`"kind":"restart","node":%d`, me)
	} else {
		life.log(`"kind":"start","node":%d`, me)
	}
	cluster.started[me] = true
	return life
}

// auditCrash logs that the node has been killed.
func (rf *Raft) auditCrash() {
	life := rf.peers[0].auditLife
	life.log(`"kind":"crash","node":%d`, life.node)
}

// forward logs each command that Raft has applied, and then passes it on. In
// the other order, the tester could end the process before the line is written.
func (life auditLife) forward(applied, service reflect.Value) {
	defer service.Close()
	for message, open := applied.Recv(); open; message, open = applied.Recv() {
		// Labs before 2018 lack these fields, and get no commit lines.
		valid, index := message.FieldByName("CommandValid"), message.FieldByName("CommandIndex")
		if valid.IsValid() && index.IsValid() && valid.Bool() {
			life.log(`"kind":"commit","node":%d,"index":%d`, life.node, index.Int())
		}
		service.Send(message)
	}
}

// Call sends one RPC to AuditHandle, which runs the handler that method names.
func (end *auditEnd) Call(method string, args, reply interface{}) bool {
	auditState.Lock()
	auditState.calls++
	call := auditState.calls
	auditState.Unlock()

	dot := strings.LastIndex(method, ".") + 1
	request := reflect.Indirect(reflect.ValueOf(args))
	name := auditName(method[dot:], request)
	envelope := auditStruct([]string{"Call", "From", "Method", "Args"}, call, end.node, method[dot:], request.Interface())
	answer := auditAnswer(reply)
	end.logMessage("send", end.node, end.peer, call, name, request)
	if !end.end.Call(method[:dot]+"AuditHandle", envelope.Interface(), answer.Interface()) {
		return false
	}
	// A reused reply keeps old values, so the log shows a fresh copy.
	fresh := reflect.New(reflect.TypeOf(reply).Elem())
	for _, target := range []interface{}{fresh.Interface(), reply} {
		auditCheck(gob.NewDecoder(bytes.NewReader(answer.Elem().Field(0).Bytes())).Decode(target))
	}
	end.logMessage("receive", end.peer, end.node, call, name+"Reply", fresh)
	return true
}

// AuditHandle receives every RPC. It is exported so that labrpc finds it.
func (rf *Raft) AuditHandle(envelope interface{}, answer *struct{ AuditGob []byte }) {
	life, parts := rf.peers[0].auditLife, reflect.ValueOf(envelope).Elem()
	call, from, method, request := int(parts.Field(0).Int()), int(parts.Field(1).Int()), parts.Field(2).String(), parts.Field(3)
	handler := reflect.ValueOf(rf).MethodByName(method)
	if !handler.IsValid() {
		panic("Raft has no exported method " + method)
	}
	name := auditName(method, request)
	if handler.Type().In(0).Kind() == reflect.Ptr {
		request = request.Addr()
	}
	reply := reflect.New(handler.Type().In(1).Elem())
	life.logMessage("receive", from, life.node, call, name, request)
	handler.Call([]reflect.Value{request, reply})
	life.logMessage("send", life.node, from, call, name+"Reply", reply)
	var encoded bytes.Buffer
	auditCheck(gob.NewEncoder(&encoded).EncodeValue(reply))
	answer.AuditGob = encoded.Bytes()
}

// auditAnswer returns a place for the answer of AuditHandle. It also holds the
// type and the fields of reply, so that labgob gives its usual warnings.
func auditAnswer(reply interface{}) reflect.Value {
	names, values := []string{"AuditGob", "AuditReply"}, []interface{}{[]byte(nil), reply}
	if value := reflect.ValueOf(reply).Elem(); value.Kind() == reflect.Struct {
		for i := 0; i < value.NumField(); i++ {
			if field := value.Field(i); field.CanInterface() && field.Kind() != reflect.Interface {
				names, values = append(names, value.Type().Field(i).Name), append(values, field.Interface())
			}
		}
	}
	return auditStruct(names, values...)
}

// auditStruct returns a pointer to a new struct with these fields.
func auditStruct(names []string, values ...interface{}) reflect.Value {
	fields := make([]reflect.StructField, len(names))
	for i, name := range names {
		fields[i] = reflect.StructField{Name: name, Type: reflect.TypeOf(values[i])}
	}
	pointer := reflect.New(reflect.StructOf(fields))
	for i, value := range values {
		pointer.Elem().Field(i).Set(reflect.ValueOf(value))
	}
	return pointer
}

var auditKnownName = regexp.MustCompile(`(?i)vote|append|heartbeat|snap`)

// auditName names a request after its method, or after its type if only that
// tells the audit what the request is.
func auditName(method string, request reflect.Value) string {
	if name := request.Type().Name(); !auditKnownName.MatchString(method) && auditKnownName.MatchString(name) {
		return name
	}
	return method
}

func (life auditLife) logMessage(kind string, from, to, call int, name string, message reflect.Value) {
	life.log(`"kind":%q,"from":%d,"to":%d,"type":%q,"fields":%s,"call":%d`, kind, from, to, name, auditJSON(nil, message), call)
}

// log prints a line with one write, so that other output cannot split it.
func (life auditLife) log(format string, values ...interface{}) {
	fmt.Fprintf(os.Stdout, "{"+format+`,"life":%d,"cluster":%d}`+"\n", append(values, life.life, life.cluster)...)
}

// auditJSON appends the parts of value that gob transmits. It ignores tags,
// and shortens snapshots and long commands.
func auditJSON(text []byte, value reflect.Value) []byte {
	switch value.Kind() {
	case reflect.Invalid:
		return append(text, "null"...)
	case reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return strconv.AppendInt(text, value.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return strconv.AppendUint(text, value.Uint(), 10)
	case reflect.Ptr:
		if value.IsNil() && value.Type().Elem().Kind() != reflect.Struct {
			// Gob turns a pointer to zero into nil.
			return auditJSON(text, reflect.Zero(value.Type().Elem()))
		}
		return auditJSON(text, value.Elem())
	case reflect.Interface:
		return auditShorten(text, auditJSON(nil, value.Elem()))
	case reflect.Struct:
		return auditClose(auditFields(append(text, '{'), value), '}')
	case reflect.Slice, reflect.Array:
		if value.Kind() == reflect.Slice && value.Type().Elem().Kind() == reflect.Uint8 && value.Len() > 0 {
			return auditDigest(text, value.Bytes())
		}
		text = append(text, '[')
		for i := 0; i < value.Len(); i++ {
			text = append(auditJSON(text, value.Index(i)), ',')
		}
		return auditClose(text, ']')
	case reflect.Map:
		members := map[string]json.RawMessage{}
		for item := value.MapRange(); item.Next(); {
			members[string(auditJSON(nil, item.Key()))] = auditJSON(nil, item.Value())
		}
		sorted, _ := json.Marshal(members)
		return append(text, sorted...)
	default:
		quoted, _ := json.Marshal(fmt.Sprint(value))
		return auditShorten(text, quoted)
	}
}

// auditFields appends each field and a comma, and flattens embedded structs.
func auditFields(text []byte, value reflect.Value) []byte {
	for i := 0; i < value.NumField(); i++ {
		field, part := value.Type().Field(i), value.Field(i)
		switch {
		case field.PkgPath != "" || part.Kind() == reflect.Chan || part.Kind() == reflect.Func:
			// Gob does not transmit it.
		case field.Anonymous && reflect.Indirect(part).Kind() == reflect.Struct:
			text = auditFields(text, reflect.Indirect(part))
		default:
			text = append(auditJSON(append(text, `"`+field.Name+`":`...), part), ',')
		}
	}
	return text
}

func auditClose(text []byte, bracket byte) []byte {
	return append(bytes.TrimSuffix(text, []byte(",")), bracket)
}

func auditShorten(text, part []byte) []byte {
	if len(part) > 40 {
		return auditDigest(text, part)
	}
	return append(text, part...)
}

func auditDigest(text, data []byte) []byte {
	hash := fnv.New64a()
	hash.Write(data)
	return append(text, fmt.Sprintf(`"#%016x"`, hash.Sum64())...)
}

func auditCheck(err error) {
	if err != nil {
		panic(err)
	}
}
