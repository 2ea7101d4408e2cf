import { type ChildProcess, fork } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { InputError, SynodError } from '@synod/tla';
import type { Deadline } from '../deadline.js';
import type { SolverRequest } from './solver-process.js';

export interface Query {
  readonly text: string;
  /** Z3's resource limit, in millions of units. Unlike a timeout, it gives the same answer on every machine. */
  readonly rlimitMillions: number;
  readonly seed?: number;
  /** Skips the costly search for a model of the quantifiers, so that `unknown` mostly replaces `sat`. */
  readonly onlyRefutes?: boolean;
  /** Terms, as SMT-LIB text, whose values are requested if the answer is `sat`. */
  readonly values?: readonly string[];
}

export interface SolverResult {
  readonly status: 'sat' | 'unsat' | 'unknown';
  /** The requested values, as SMT-LIB text. */
  readonly values: readonly string[];
}

export interface Solver {
  /** Also limits the work of building a query, and of evaluating its answer. */
  readonly deadline: Deadline;
  /** @throws the abort reason if the signal has been aborted, and SynodError `solver` if Z3 rejects the query */
  check(query: Query): Promise<SolverResult>;
  /** Ends the solver process, and waits for it. */
  close(): Promise<void>;
}

const maxMemoryMegabytes = 1500;

/** Z3's resource limit does not cover all of its work, so a query also has a generous limit on CPU time. */
const maxCpuMs = (rlimitMillions: number): number => 5000 + rlimitMillions * 5000;

/** A proof trusts the solver, so releases that the prover's tests have not run with are refused. */
const oldestZ3Major = 5;

/**
 * Finds the optional dependency z3-solver from this package, or else from the working directory.
 *
 * @throws InputError `no-solver` if it is not installed, or is too old
 */
function findZ3(): string {
  let problem = 'the Z3 solver is not installed';
  for (const from of [import.meta.url, join(process.cwd(), 'package.json')]) {
    try {
      const require = createRequire(from);
      const { version } = require('z3-solver/package.json') as { readonly version: string };
      if (Number.parseInt(version, 10) >= oldestZ3Major)
        return pathToFileURL(require.resolve('z3-solver')).href;
      problem = `the prover needs z3-solver ${oldestZ3Major} or later, but found ${version}`;
    } catch {
      // Try the next location.
    }
  }
  throw new InputError('no-solver', `${problem}; run "npm install --save-dev z3-solver@5.5.0"`);
}

/** Runs queries one at a time in a child process, which starts on demand and is replaced if it dies. */
export function createSolver(deadline: Deadline): Solver {
  const { signal } = deadline;
  const z3 = findZ3();
  let child: ChildProcess | undefined;
  let exited: Promise<unknown> = Promise.resolve();
  const kill = (): void => void child?.kill('SIGKILL');
  signal.addEventListener('abort', kill);

  const start = async (): Promise<ChildProcess> => {
    const program = new URL('./solver-process.js', import.meta.url);
    const solverProcess = fork(program, [z3], { execArgv: [], stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    let errors = '';
    solverProcess.stderr?.on(
      'data',
      (chunk: Buffer) => (errors = (errors + chunk.toString()).slice(0, 4000)),
    );
    solverProcess.on('error', (error) => (errors += error.message));
    child = solverProcess;
    exited = new Promise((resolve) => solverProcess.once('close', resolve)).then(() => (child = undefined));
    if ((await nextMessage(solverProcess)) !== undefined) return solverProcess;
    signal.throwIfAborted();
    const cause = /^\w*Error.*/m.exec(errors)?.[0] ?? errors.trim();
    throw new SynodError('solver', `Z3 failed to start (it needs about 13 GB of address space): ${cause}`);
  };

  const nextMessage = (from: ChildProcess): Promise<string | undefined> =>
    new Promise((resolve) => {
      const onClose = (): void => void exited.then(() => resolve(undefined));
      from.once('close', onClose).once('message', (message) => {
        from.off('close', onClose);
        resolve(message as string);
      });
    });

  return {
    deadline,
    async check(query) {
      signal.throwIfAborted();
      const running = child ?? (await start());
      const reply = nextMessage(running);
      running.send({
        text: toCommands(query),
        maxCpuMs: maxCpuMs(query.rlimitMillions),
      } satisfies SolverRequest);
      const output = await reply;
      signal.throwIfAborted();
      return parseSolverResult(output ?? 'unknown');
    },
    async close() {
      signal.removeEventListener('abort', kill);
      kill();
      await exited;
    },
  };
}

function toCommands({ text, rlimitMillions, seed = 0, onlyRefutes = false, values = [] }: Query): string {
  return [
    `(set-option :smt.random_seed ${seed})`,
    `(set-option :memory_max_size ${maxMemoryMegabytes})`,
    ...(onlyRefutes ? ['(set-option :smt.auto_config false)', '(set-option :smt.mbqi false)'] : []),
    text,
    `(set-option :rlimit ${Math.round(rlimitMillions * 1e6)})`,
    onlyRefutes ? '(check-sat-using smt)' : '(check-sat)',
    ...(values.length === 0 ? [] : ['(set-option :rlimit 0)', `(get-value (${values.join(' ')}))`]),
  ].join('\n');
}

/** Z3 skips a command that it rejects and continues, so only an answer on the first line counts. */
export function parseSolverResult(output: string): SolverResult {
  const [first = ''] = output.trimStart().split('\n', 1);
  if (first === 'unsat') return { status: first, values: [] };
  if (first === 'sat') return { status: first, values: parseValues(output.slice(output.indexOf('sat') + 3)) };
  if (first === 'unknown' || /canceled|memory|resource limit/.test(first))
    return { status: 'unknown', values: [] };
  throw new SynodError('solver', `Z3 rejected a query, which is a bug in Synod: ${first.slice(0, 200)}`);
}

/** Reads `((term value) …)`, in which each value is an atom or `(- n)`. */
function parseValues(text: string): readonly string[] {
  const tokens = text.replaceAll(/\(- (\d+)\)/g, '-$1').match(/[()]|[^\s()]+/g) ?? [];
  const values: string[] = [];
  let depth = 0;
  tokens.forEach((token, index) => {
    if (token === '(') depth += 1;
    else if (token === ')' && --depth === 1) values.push(tokens[index - 1] as string);
  });
  return values;
}
