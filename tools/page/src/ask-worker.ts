import type { Fault } from './page-types.js';
import type { Answer, Asked, Question } from './worker-main.js';

/** A mistake in what was given to the worker. */
export class FaultError extends Error {
  readonly fault: Fault;

  constructor(fault: Fault) {
    super(fault.message);
    this.fault = fault;
  }
}

type Waiting = { readonly resolve: (answer: unknown) => void; readonly reject: (error: Error) => void };

/** A worker from the text that the page holds: from disk, no browser loads one from a file. */
export class PageWorker {
  #worker: Worker | undefined;
  #asked = 0;
  readonly #waiting = new Map<number, Waiting>();

  /** Asks something. The answers come in the order of the questions. @throws FaultError */
  ask<Name extends keyof Asked>(
    name: Name,
    ...given: Parameters<Asked[Name]>
  ): Promise<ReturnType<Asked[Name]>> {
    this.#worker ??= this.#start();
    const question: Question = { number: this.#asked++, name, given };
    this.#worker.postMessage(question);
    return new Promise((resolve, reject) => {
      this.#waiting.set(question.number, { resolve: resolve as Waiting['resolve'], reject });
    });
  }

  /** Whether a question has no answer yet. */
  get isBusy(): boolean {
    return this.#waiting.size > 0;
  }

  /** Ends what is at work: it gets no answer any more. The next question starts it again. */
  stop(): void {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#waiting.clear();
  }

  #start(): Worker {
    const text = document.getElementById('worker')?.textContent ?? '';
    const url = URL.createObjectURL(new Blob([text], { type: 'text/javascript' }));
    const worker = new Worker(url);
    worker.addEventListener('message', ({ data }: MessageEvent<Answer>) => {
      const one = this.#waiting.get(data.number);
      this.#waiting.delete(data.number);
      if (data.fault === undefined) one?.resolve(data.answer);
      else one?.reject(new FaultError(data.fault));
    });
    return worker;
  }
}
