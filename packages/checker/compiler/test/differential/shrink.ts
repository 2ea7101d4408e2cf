const closing: Readonly<Record<string, string>> = { '(': ')', '{': '}', '[': ']', '<': '>' };

/**
 * The bracketed subexpressions of an expression, shortest first. They are the candidates for shrinking a failing case.
 */
export function subexpressionsOf(text: string): readonly string[] {
  const parts = new Set<string>();
  for (let start = 0; start < text.length; start++) {
    const end = endOf(text, start);
    if (end === undefined) continue;
    parts.add(text.slice(start, end));
    // Also with the preceding operator, `Cardinality({1})`, and a following application, `<<1, 2>>[1]`.
    const name = /[A-Za-z]+$/u.exec(text.slice(0, start))?.[0] ?? '';
    const applied = text[end] === '[' ? endOf(text, end) : undefined;
    parts.add(text.slice(start - name.length, applied ?? end));
  }
  parts.delete(text);
  return [...parts].filter((part) => part.length > 2).toSorted((a, b) => a.length - b.length);
}

/** The position after the bracket that closes the one at `start`. */
function endOf(text: string, start: number): number | undefined {
  const stack: string[] = [];
  for (let i = start; i < text.length; i++) {
    const char = text[i] as string;
    const double = char === '<' || char === '>';
    if (double && text[i + 1] !== char) continue;
    const close = closing[char];
    if (close !== undefined) stack.push(close);
    else if (Object.values(closing).includes(char)) {
      if (stack.pop() !== char) return undefined;
    }
    if (stack.length === 0) return i === start ? undefined : i + (double ? 2 : 1);
    if (double) i++;
  }
  return undefined;
}
