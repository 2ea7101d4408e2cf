import { ReadResponses } from './read-responses.js';

type WriteRecord = (action: string, fields: string) => void;

/** Lets the application add its own records to its member's rotating trace, in order with the log's events. */
export class ApplicationRecords {
  /** The classes of record that the application writes. Each segment header lists them. */
  readonly classes: readonly string[];
  /** Fields for every later segment header. They outlive the segment in which they were first recorded. */
  readonly headerFields: Record<string, unknown> = {};
  readonly reads: ReadResponses = new ReadResponses((action, fields) => this.write(action, fields));
  readonly #flushes: (() => void)[] = [];
  #write: WriteRecord | undefined;

  constructor(classes: readonly string[]) {
    this.classes = classes;
  }

  /**
   * Adds a record to the trace of the latest configuration. It is dropped if the node is not a member yet.
   *
   * @param fields JSON members without the braces, such as `"index":7`. They must not contain keys or values
   */
  write(action: string, fields: string): void {
    this.#write?.(action, fields);
  }

  /** Registers a function that writes the records that the application has held back. */
  beforeClose(flush: () => void): void {
    this.#flushes.push(flush);
  }

  /**
   * Called by the trace of each configuration when it starts.
   *
   * @returns whether the records still go to that trace
   */
  attach(write: WriteRecord): () => boolean {
    this.#write = write;
    return () => this.#write === write;
  }

  /** Called by a trace before it closes. */
  flush(): void {
    for (const flush of this.#flushes) flush();
  }
}
