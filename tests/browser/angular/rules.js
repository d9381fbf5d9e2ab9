export const rules = {
  initial: { title: '', likes: 0 },
  methods: {
    like() {
      return { likes: this.getProvisionalState().likes + 1 }
    },
  },
}
