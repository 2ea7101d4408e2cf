/** The keys and values of a soak test, which both the clients and the members can compute. */
export interface SoakData {
  readonly keys: number;
  readonly valueBytes: number;
}

/** The number of write passes: every key is written once, and then overwritten twice. */
export const writePasses = 3;

export function soakKey(index: number): string {
  return `soak/${String(index).padStart(10, '0')}`;
}

export function soakValue({ valueBytes }: SoakData, index: number, pass: number): Buffer {
  return Buffer.alloc(valueBytes, `${index}:${pass} `);
}
