// Sphinx gives all headings one weight, and sorts ties by name. Here a word in a page's title counts more.
var Scorer = {
  score: ([, title, , , score]) => {
    const words = new URLSearchParams(location.search).get("q").toLowerCase().split(/\s+/);
    const titleWords = title.toLowerCase().split(/\W+/);
    return score + 10 * words.filter((word) => word && titleWords.some((other) => other.startsWith(word))).length;
  },
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,
};
