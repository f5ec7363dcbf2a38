"""The part of `faultline spark` that runs on executors: it feeds jobs to `faultline worker`.

Rows are opaque bytes here. Faultline interprets them, so that Spark and `faultline history` cannot disagree.
"""

import json
import os
import platform
import subprocess
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from itertools import groupby
from pathlib import Path
from typing import Any, Self

from pyspark import SparkFiles, TaskContext

Json = dict[str, Any]
#: A key, and the partition and batch that a chunk of its rows came from. The last two restore the input order.
ChunkId = tuple[str, int, int]
Chunk = tuple[ChunkId, bytes]

#: The key of a batch's census. Other keys are JSON, or empty for the whole history.
CENSUS = "census"
#: Marks a message for the user inside the stack trace that Spark wraps around it.
MARK = "Faultline failed: "
BATCH_BYTES = 4 * 2**20
ARCHITECTURES = {"x86_64": "x64", "amd64": "x64", "aarch64": "arm64", "ppc64le": "ppc64"}


class FaultlineError(Exception):
    """A failure whose message the command line prints."""

    def __init__(self, message: str) -> None:
        super().__init__(MARK + json.dumps(message))


@dataclass(frozen=True)
class Runtime:
    """Locates Node and Faultline. Paths are those of the submitting machine, which the archive mirrors."""

    archive: str
    cwd: str
    main: str
    node: str
    ships_node: bool
    platform: str
    #: The platforms on which a model file can be loaded; None if there is no model file.
    compilers: list[str] | None


def find_node(runtime: Runtime, root: str) -> str:
    """Returns the Node to run, after verifying that it and the shipped binaries fit this machine."""
    machine = platform.machine().lower()
    here = f"{platform.system().lower()}-{ARCHITECTURES.get(machine, machine)}"
    advice = "install Node 26 or later on the executors, and pass its path as --executor-node"
    if runtime.ships_node and here != runtime.platform:
        raise FaultlineError(f"an executor is {here}, but the Node that was shipped is {runtime.platform}: {advice}")
    if runtime.compilers is not None and here not in runtime.compilers:
        raise FaultlineError(
            f"an executor is {here}, and loading a model there needs esbuild for that platform: "
            f"run npm install --no-save --force @esbuild/{here}@$(npx esbuild --version)"
        )
    node = root + runtime.node if runtime.ships_node else runtime.node
    try:
        subprocess.run([node, "--version"], check=True, capture_output=True, text=True)
    except (OSError, subprocess.CalledProcessError) as error:
        cause = (error.strerror if isinstance(error, OSError) else error.stderr.strip()) or "no message"
        raise FaultlineError(f"{runtime.node} does not run on an executor ({cause}): {advice}") from None
    return node


class Worker:
    """One `faultline worker` process, and a scratch file for the rows of its current job."""

    def __init__(self, runtime: Runtime) -> None:
        self._root = os.path.realpath(SparkFiles.get(runtime.archive))
        self._cleanup = ExitStack()
        self._process = subprocess.Popen(
            [find_node(runtime, self._root), self._root + runtime.main, "worker"],
            cwd=self._root + runtime.cwd,
            env={**os.environ, "FAULTLINE_WORKER_PARENT": str(os.getpid())},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        # Spark deletes its own folder even if this process is killed.
        scratch = tempfile.TemporaryDirectory(dir=os.path.realpath(SparkFiles.getRootDirectory()))
        self.file = Path(self._cleanup.enter_context(scratch), "rows")
        self._jobs = 0

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        with self._cleanup, suppress(BrokenPipeError), self._process:
            self._process.terminate()

    def answer(self, job: Json) -> Json:
        """Returns the job's result or error. Raises if the worker itself ends, so that Spark retries the task."""
        stdin, stdout = self._process.stdin, self._process.stdout
        assert stdin is not None and stdout is not None
        self._jobs += 1
        with suppress(BrokenPipeError):
            stdin.write(json.dumps({"id": self._jobs, **job}).encode() + b"\n")
            stdin.flush()
        line = stdout.readline()
        if not line.endswith(b"\n"):
            raise FaultlineError(f"a worker crashed (status {self._process.wait()}): see the executor's standard error")
        answer: Json = json.loads(line)
        if answer.pop("id") != self._jobs:
            raise FaultlineError(f"a worker refused a job: {answer}")
        if "error" in answer:
            answer["error"]["message"] = answer["error"]["message"].replace(self._root, "")
        return answer

    def result(self, job: Json) -> Json:
        """Like `answer`, but a job's error fails the task."""
        answer = self.answer(job)
        if "error" in answer:
            raise FaultlineError(answer["error"]["message"])
        result: Json = answer["result"]
        return result


def run_job(runtime: Runtime, job: Json) -> Json:
    """Runs one job on the cores of this task. A crash may be the machine's fault, so Spark gets to retry it."""
    context = TaskContext.get()
    options = {**job["options"], "workers": max(1, int(context.cpus())) if context else 1}
    with Worker(runtime) as worker:
        answer = worker.answer({**job, "options": options})
    if answer.get("error", {}).get("kind") == "crash":
        raise FaultlineError(answer["error"]["message"])
    return answer


def batches_of(rows: Iterable[bytes]) -> Iterator[bytes]:
    batch: list[bytes] = []
    size = 0
    for row in rows:
        batch.append(row)
        size += len(row) + 1
        if size >= BATCH_BYTES:
            yield b"\n".join(batch)
            batch, size = [], 0
    if batch:
        yield b"\n".join(batch)


def split_rows(runtime: Runtime, by_key: bool, partition: int, rows: Iterable[bytes]) -> Iterator[Chunk]:
    """Yields, for each batch of rows, its census and one chunk per key."""
    with Worker(runtime) as worker:
        output = worker.file.with_name("groups")
        request = {"file": str(worker.file), "output": str(output), "byKey": by_key}
        for number, batch in enumerate(batches_of(rows)):
            worker.file.write_bytes(batch)
            result = worker.result({"command": "split-rows", "request": request})
            yield (CENSUS, partition, number), json.dumps(result["census"]).encode()
            with output.open("rb") as groups:
                for key, size in result["sizes"]:
                    yield (key, partition, number), groups.read(size)


def check_keys(runtime: Runtime, request: Json, options: Json, chunks: Iterable[Chunk]) -> Iterator[Json]:
    """Checks sorted chunks key by key. Only one chunk is in Python's memory, and only one key in Node's."""
    with ExitStack() as stack:
        worker = None
        for key, group in groupby(chunks, lambda chunk: chunk[0][0]):
            worker = worker or stack.enter_context(Worker(runtime))
            rows = 0
            with worker.file.open("wb") as file:
                for _, records in group:
                    file.write(records)
                    rows += records.count(b"\n")
            job = {"command": "check-rows", "options": options}
            answer = worker.answer({**job, "request": {**request, "key": key, "file": str(worker.file)}})
            yield {"key": key, "rows": rows, **answer}
