// Runs in the browser. TypeDoc passes the search field's value to lunr as a query, in which `:` is an error and `-`
// excludes a word. This gives it the words as `searchText` in theme.ts indexes them, so that `--save-trace` is found.
const field = document.getElementById('tsd-search-input');
Object.defineProperty(field, 'value', {
  get: () =>
    Reflect.get(HTMLInputElement.prototype, 'value', field)
      .replaceAll(/\b-\b/g, '_')
      .replaceAll(/[^\p{L}\p{N}_]/gu, ' '),
});
