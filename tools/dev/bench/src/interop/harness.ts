import { type ChildProcess, execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { startServer } from '../cluster/target.js';

/** Generous, so that a slow machine does not fail a test. */
export const timeoutMs = 180_000;

export interface Output {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The scratch directory and the server processes of one interoperability test. */
export class Harness {
  readonly dir: string;
  readonly #signal: AbortSignal;
  readonly #servers = new Map<string, ChildProcess>();

  constructor(dir: string, signal: AbortSignal) {
    this.dir = dir;
    this.#signal = signal;
  }

  /** Starts a server, which must keep running until `stop(name)` is called. */
  start(name: string, command: string, ...args: readonly string[]): void {
    this.#signal.throwIfAborted();
    this.#servers.set(name, startServer(this.#logOf(name), command, ...args));
  }

  async stop(name: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const server = this.#servers.get(name);
    this.#servers.delete(name);
    if (server === undefined || hasExited(server)) return;
    server.kill(signal);
    await once(server, 'exit', { signal: AbortSignal.timeout(timeoutMs) }).finally(() =>
      server.kill('SIGKILL'),
    );
  }

  async stopAll(): Promise<void> {
    await Promise.all([...this.#servers.keys()].map((name) => this.stop(name)));
  }

  /** Runs a command to completion. A command that was killed has the status -1. */
  run(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<Output> {
    const options = { env: { ...process.env, ...env }, timeout: timeoutMs, signal: this.#signal };
    return new Promise((resolve) => {
      execFile(command, args, options, (error, stdout, stderr) => {
        const status = error === null ? 0 : typeof error.code === 'number' ? error.code : -1;
        resolve({ status, stdout, stderr });
      });
    });
  }

  /** Runs one named check, and prints its result. */
  async step(name: string, check: () => Promise<string>): Promise<void> {
    try {
      console.log(`ok      ${name}: ${await check()}`);
      this.#checkServers();
    } catch (error) {
      console.log(`FAILED  ${name}`);
      throw error;
    }
  }

  /** Retries until `attempt` does not throw. */
  async eventually<T>(attempt: () => Promise<T>): Promise<T> {
    for (const deadline = performance.now() + timeoutMs; ; await sleep(200)) {
      this.#checkServers();
      try {
        return await attempt();
      } catch (error) {
        if (performance.now() > deadline) throw error;
      }
    }
  }

  #checkServers(): void {
    this.#signal.throwIfAborted();
    for (const [name, server] of this.#servers) {
      if (!hasExited(server)) continue;
      const log = existsSync(this.#logOf(name)) ? readFileSync(this.#logOf(name), 'utf8') : '';
      throw new Error(`${name} has exited:\n${log.trim().split('\n').slice(-10).join('\n')}`);
    }
  }

  #logOf(name: string): string {
    return join(this.dir, `${name}.log`);
  }
}

function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}
