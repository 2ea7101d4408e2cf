// The child process that runs Z3. Its argument is the URL of the z3-solver package.

/** A query, and the CPU time after which it is interrupted. */
export interface SolverRequest {
  readonly text: string;
  readonly maxCpuMs: number;
}

/** The parts of z3-solver's low-level API that are used. The package is optional, so its types may be absent. */
interface Z3Module {
  readonly Z3: {
    global_param_reset_all(): void;
    mk_config(): number;
    del_config(config: number): void;
    mk_context(config: number): number;
    del_context(context: number): void;
    interrupt(context: number): void;
  };
  readonly em: {
    readonly HEAPU8: Uint8Array;
    _malloc(size: number): number;
    _free(address: number): void;
    ccall(name: string, result: string, types: string[], values: number[]): void;
    async_call(start: () => void): Promise<string>;
  };
}

// Ctrl-C and `timeout` signal the whole process group. The parent decides when to stop.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});

const { init } = (await import(process.argv[2] ?? '')) as { init: () => Promise<Z3Module> };
const { Z3, em } = await init();

/** How much longer an interrupted query may run before the process exits. */
const graceMs = 3000;

async function solve({ text, maxCpuMs }: SolverRequest): Promise<string> {
  const start = process.cpuUsage();
  Z3.global_param_reset_all();
  const config = Z3.mk_config();
  const context = Z3.mk_context(config);
  Z3.del_config(config);
  // Z3 can miss an interrupt, so it is repeated.
  const watchdog = setInterval(() => {
    const { user, system } = process.cpuUsage(start);
    const usedMs = (user + system) / 1000;
    if (usedMs > maxCpuMs + graceMs) process.kill(process.pid, 'SIGKILL');
    else if (usedMs > maxCpuMs) Z3.interrupt(context);
  }, 100);
  // Z3.eval_smtlib2_string puts the text on this thread's stack, where it is overwritten while another thread reads it.
  const bytes = Buffer.from(`${text}\0`);
  const address = em._malloc(bytes.length);
  em.HEAPU8.set(bytes, address);
  try {
    return await em.async_call(() =>
      em.ccall('async_Z3_eval_smtlib2_string', 'void', ['number', 'number'], [context, address]),
    );
  } finally {
    clearInterval(watchdog);
    em._free(address);
    Z3.del_context(context);
  }
}

// A normal exit can hang while Z3's thread is running.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', (request: SolverRequest) => {
  solve(request).then(
    (output) => process.send?.(output),
    () => process.kill(process.pid, 'SIGKILL'),
  );
});
process.send?.('ready');
