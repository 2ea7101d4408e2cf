/** The lines of a plain-text answer, without comments and blank lines. */
export function answerLines(text: string): readonly { readonly line: number; readonly text: string }[] {
  return text
    .split('\n')
    .map((content, index) => ({ line: index + 1, text: content.replace(/#.*/, '').trim() }))
    .filter((entry) => entry.text !== '');
}
