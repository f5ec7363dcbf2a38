package main

import (
	"io"
	"syscall"
	"unsafe"
)

// rawFile is an optional optimisation. It bypasses Go's scheduler, whose monitor thread otherwise wakes up at every
// event and costs more than raft does. Use it only in an adapter without goroutines, which could not run during a read.
type rawFile uintptr

func init() { stdin, stdout = rawFile(0), rawFile(1) }

func (f rawFile) Read(p []byte) (int, error) {
	n, err := f.call(syscall.SYS_READ, p)
	if n == 0 && err == nil {
		return 0, io.EOF
	}
	return n, err
}

func (f rawFile) Write(p []byte) (written int, err error) {
	for n := 0; written < len(p) && err == nil; written += n {
		n, err = f.call(syscall.SYS_WRITE, p[written:])
	}
	return written, err
}

func (f rawFile) call(trap uintptr, p []byte) (int, error) {
	for {
		n, _, errno := syscall.RawSyscall(trap, uintptr(f), uintptr(unsafe.Pointer(&p[0])), uintptr(len(p)))
		if errno == 0 {
			return int(n), nil
		}
		if errno != syscall.EINTR {
			return 0, errno
		}
	}
}
