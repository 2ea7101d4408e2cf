/** A `/\` or `\/` that starts an expression, and so is a bullet rather than an infix operator. */
const bullet = /(?<=(?:^|==|=>|->|[:(~]|\/\\|\\\/|\b(?:IN|IF|THEN|ELSE))\s*)(?:\/\\|\\\/)/g;

/** The indentation that puts the next line below the last bullet of this one. Undefined if it has none. */
export function bulletIndentation(line: string): string | undefined {
  const code = line.replaceAll(/"(?:[^"\\]|\\.)*"|\\\*.*|\(\*.*?\*\)/g, (text) => '_'.repeat(text.length));
  const last = [...code.matchAll(bullet)].at(-1);
  return last && line.slice(0, last.index).replaceAll(/[^\t]/g, ' ');
}
